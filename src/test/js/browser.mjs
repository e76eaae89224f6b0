// Starts the Chromium that is on the PATH.

import { existsSync } from 'node:fs'
import { delimiter, join } from 'node:path'
import { chromium } from 'playwright-core'

/**
 * @param {string} sentence
 * @returns {never}
 */
export function refuse (sentence) {
  console.error(sentence)
  process.exit(2)
}

/** @param {string[]} programs */
export function onPath (...programs) {
  const files = programs.flatMap(name => (process.env.PATH ?? '').split(delimiter).map(each => join(each, name)))
  return files.find(existsSync) ?? refuse(`There is no ${programs[0]} on the PATH.`)
}

export function launch () {
  return chromium.launch({
    executablePath: onPath('chromium', 'chromium-browser', 'google-chrome'),
    // The browser itself needs no network either.
    args: ['--disable-gpu', '--disable-quic', '--disable-background-networking', '--disable-component-update', '--disable-sync', '--disable-lcd-text']
  })
}

/**
 * Returns a list that gets the page's script errors and requests.
 * @param {import('playwright-core').Page} page
 * @param {string[]} addresses of the files that it may open
 */
export function watch (page, ...addresses) {
  /** @type {string[]} */
  const defects = []
  page.on('pageerror', error => defects.push(`script error: ${error.message}`))
  page.on('console', message => {
    if (['error', 'warning'].includes(message.type())) {
      defects.push(`the console says: ${message.text()}`)
    }
  })
  page.on('request', request => {
    if (!addresses.includes(request.url()) && !/^(data|blob):/.test(request.url())) {
      defects.push(`a request leaves the file: ${request.url()}`)
    }
  })
  return defects
}
