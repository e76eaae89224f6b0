// Starts the Chromium that is on the PATH, and has what the scripts for browsers share.

import { existsSync } from 'node:fs'
import { delimiter, join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import { chromium } from 'playwright-core'

// Only ends a step that hangs. A busy disk can stop Chromium for longer than Playwright's 30 seconds.
const STEP_MS_MAX = 180_000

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
 * Returns an empty page without a network. It shares nothing with other pages.
 * @param {import('playwright-core').Browser} browser
 * @param {import('playwright-core').BrowserContextOptions} device
 */
export async function newPage (browser, device) {
  const page = await browser.newPage({ ...device, offline: true })
  page.setDefaultTimeout(STEP_MS_MAX)
  return page
}

/**
 * Returns a context without a network, for pages that share their storage.
 * @param {import('playwright-core').Browser} browser
 * @param {import('playwright-core').BrowserContextOptions} device
 */
export async function newContext (browser, device) {
  const context = await browser.newContext({ ...device, offline: true })
  context.setDefaultTimeout(STEP_MS_MAX)
  return context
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
    if (!addresses.includes(request.url().split('#')[0]) && !/^(data|blob):/.test(request.url())) {
      defects.push(`a request leaves the file: ${request.url()}`)
    }
  })
  return defects
}

/**
 * Returns null for a page that plays no lesson.
 * @param {string} html
 * @returns {LessonData | null}
 */
export function lessonOf (html) {
  const packed = html.match(/id="lesson">([^<]+)/)
  return packed && JSON.parse(gunzipSync(Buffer.from(packed[1], 'base64')).toString())
}
