// Takes the pages of lessons to their ends in WebKit or in Firefox, at the sizes of a phone and of a laptop. Exits with code 1 if one has
// a defect. WebKit needs WebKitWebDriver and a display.
//
//   xvfb-run -a node src/test/js/other-browsers.mjs webkit PAGE...
//   node src/test/js/other-browsers.mjs firefox PAGE...

import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import { pathToFileURL } from 'node:url'
import { launch } from 'puppeteer-core'
import { lessonOf, onPath, refuse } from './browser.mjs'
import { findMisfits } from './page-fit.mjs'

const SCREENS = [[390, 664], [1280, 590]]

// The driver of WebKit does not say when it listens.
const START_TRIES_MAX = 600
const START_PAUSE_MS = 100

// Only ends the wait for a page whose script has failed.
const HANG_MS = 120_000

/**
 * @typedef {import('./page-fit.mjs').Evaluating & {
 *   open: (address: string, width: number, height: number) => Promise<void>, close: () => Promise<void>
 * }} Browser
 */

/**
 * Playwright drives only its own builds of Firefox and WebKit.
 * @returns {Promise<Browser>}
 */
async function startFirefox () {
  // A phone's scroll bar takes no room.
  const extraPrefsFirefox = { 'ui.prefersReducedMotion': 1, 'ui.useOverlayScrollbars': 1 }
  const browser = await launch({ browser: 'firefox', executablePath: onPath('firefox', 'firefox-esr'), extraPrefsFirefox })
  const page = await browser.newPage()
  return {
    async open (address, width, height) {
      await page.setViewport({ width, height })
      await page.goto(address)
    },
    evaluate: (inPage, argument) => /** @type {Promise<never>} */ (page.evaluate(`(${inPage})(${JSON.stringify(argument)})`)),
    close: () => browser.close()
  }
}

async function freePort () {
  const server = createServer().listen(0, '127.0.0.1')
  await once(server, 'listening')
  const { port } = /** @type {import('node:net').AddressInfo} */ (server.address())
  await once(server.close(), 'close')
  return port
}

/**
 * Speaks WebDriver.
 * @returns {Promise<Browser>}
 */
async function startWebKit () {
  const program = onPath('WebKitWebDriver')
  const home = mkdtempSync(join(tmpdir(), 'vitrine-webkit'))
  // Without GTK's animations, a page reduces its motion.
  mkdirSync(join(home, 'gtk-3.0'))
  writeFileSync(join(home, 'gtk-3.0', 'settings.ini'), '[Settings]\ngtk-enable-animations=false\n')
  const port = await freePort()
  const driver = spawn(program, ['--host=127.0.0.1', `--port=${port}`], { env: { ...process.env, XDG_CONFIG_HOME: home }, stdio: 'ignore' })
  process.on('exit', () => {
    driver.kill()
    rmSync(home, { recursive: true, force: true })
  })
  /**
   * @param {string} method
   * @param {string} path
   * @param {object} [body]
   */
  const call = async (method, path, body) => {
    const response = await fetch(`http://127.0.0.1:${port}${path}`, { method, body: JSON.stringify(body) })
    const { value } = await response.json()
    if (!response.ok) throw new Error(`${path}: ${JSON.stringify(value)}`)
    return value
  }
  for (let i = 0; i < START_TRIES_MAX && !await call('GET', '/status').catch(() => null); i++) await setTimeout(START_PAUSE_MS)
  const session = `/session/${(await call('POST', '/session', { capabilities: { alwaysMatch: { timeouts: { script: 2 * HANG_MS } } } })).sessionId}`
  const frame = join(home, 'frame.html')
  return {
    // The window cannot be as narrow as a phone, so the page is in a frame.
    async open (address, width, height) {
      writeFileSync(frame, `<!DOCTYPE html><iframe src="${address}" width="${width}" height="${height}"></iframe>`)
      await call('POST', `${session}/url`, { url: pathToFileURL(frame).href })
      await call('POST', `${session}/frame`, { id: 0 })
    },
    evaluate: (inPage, argument) => call('POST', `${session}/execute/sync`, { script: `return (${inPage})(arguments[0])`, args: [argument] }),
    async close () {
      await call('DELETE', session)
      driver.kill()
    }
  }
}

/**
 * Runs in the page, and ends when its player has started.
 * @param {number} hangMs
 */
function whenPlaying (hangMs) {
  return new Promise((resolve, reject) => {
    window.setTimeout(() => reject(new Error('The player does not start.')), hangMs)
    const check = () => document.querySelector('.playing') && resolve(true)
    new MutationObserver(check).observe(document.documentElement, { attributes: true })
    check()
  })
}

const [name, ...files] = process.argv.slice(2)
if (!['webkit', 'firefox'].includes(name) || files.length === 0) refuse('Name webkit or firefox, and at least one page.')
const browser = await (name === 'webkit' ? startWebKit() : startFirefox())
try {
  for (const file of files) {
    const lesson = lessonOf(readFileSync(file, 'utf8')) ?? refuse(`${file} plays no lesson.`)
    const defects = []
    for (const [width, height] of SCREENS) {
      await browser.open(pathToFileURL(file).href, width, height)
      await browser.evaluate(whenPlaying, HANG_MS)
      defects.push(...(await findMisfits(browser, lesson)).map(each => `${width}x${height} ${each}`))
      await browser.evaluate(() => localStorage.clear(), null)
    }
    console.log([`${defects.length === 0 ? 'ok    ' : 'FAILED'} ${basename(file)} in ${name}`, ...defects].join('\n'))
    if (defects.length > 0) process.exitCode = 1
  }
} finally {
  await browser.close()
}
