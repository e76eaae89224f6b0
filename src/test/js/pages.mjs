// Opens pages of `vitrine export --html` in Chromium. It takes each lesson to its end on four small
// screens, then uses each page by mouse on a laptop and on a phone, and asks axe-core. Exits with code 1
// if one has a defect.
//
//   node src/test/js/pages.mjs [--only-fit] [--thorough] [--keep DIR] [--texts FILE] PAGE...
//
// --only-fit  only the four screens and the accessibility tree, which takes seconds for each lesson
// --thorough  also in a frame with only the keyboard, on paper and without scripts
// --keep      gets screenshots of all moments, and the file with the answers
// --texts     each of its lines must be read on the page, letter by letter

import assert from 'node:assert/strict'
import { mkdirSync, readFileSync, statSync } from 'node:fs'
import { basename, join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { parseArgs } from 'node:util'
import { launch, lessonOf, newPage, refuse, watch } from './browser.mjs'
import { findBarriers, findMisfits } from './page-fit.mjs'
import { checkLayout, checkPlaces, takeCourse, takeLesson, takeLessonByKeys, takeRun } from './page-journeys.mjs'
import { checkDescriptions } from './page-readers.mjs'

const LESSON_BYTES_MAX = 1_000_000
const MINUTE_MS = 60_000
const MOMENTS_MAX = 200

/** @type {Record<string, import('playwright-core').BrowserContextOptions>} */
const DEVICES = {
  laptop: { viewport: { width: 1366, height: 650 }, colorScheme: 'light' },
  phone: { viewport: { width: 390, height: 664 }, colorScheme: 'dark', reducedMotion: 'reduce', isMobile: true, hasTouch: true }
}

// A phone, the same sideways, a laptop at 150 %, and a frame in a column of a course page.
const SCREENS = [[390, 664], [844, 340], [1280, 590], [800, 600]]

const { values: options, positionals: files } = parseArgs({
  allowPositionals: true,
  options: { 'only-fit': { type: 'boolean' }, thorough: { type: 'boolean' }, keep: { type: 'string' }, texts: { type: 'string' } }
})
if (files.length === 0) refuse('Name at least one page.')
if (options.keep) mkdirSync(options.keep, { recursive: true })
const texts = options.texts ? readFileSync(options.texts, 'utf8').split(/\r?\n/) : []
const browser = await launch()

/**
 * @param {string} file
 * @param {import('playwright-core').BrowserContextOptions} device
 * @param {(page: import('playwright-core').Page, address: string) => Promise<void>} use
 */
async function inBrowser (file, device, use) {
  const page = await newPage(browser, device)
  const address = pathToFileURL(file).href
  const defects = watch(page, address)
  try {
    await use(page, address)
  } finally {
    await page.close()
    assert.deepEqual(defects, [])
  }
}

/**
 * Sends the events of a Ctrl-click in Safari.
 * @param {import('playwright-core').Page} page
 * @param {string} address
 */
async function checkMenuClick (page, address) {
  await page.goto(address)
  await page.waitForSelector('.playing')
  for (const type of ['pointerdown', 'contextmenu', 'click']) await page.dispatchEvent('#dark', type, { ctrlKey: true })
  assert.equal(await page.getAttribute('#dark', 'aria-pressed'), 'false', 'a click for the menu presses a button')
}

/**
 * The page's clock runs fast. Any key pauses the lesson, and nothing is stored of it.
 * @param {import('playwright-core').Page} page
 * @param {string} address
 */
async function checkAuto (page, address) {
  await page.clock.install()
  await page.goto(address)
  await page.waitForSelector('.playing')
  await page.click('#auto')
  await page.keyboard.press('Shift')
  await page.clock.fastForward(MINUTE_MS)
  assert.ok(await page.isVisible('#opening'), 'a key does not pause the lesson')
  const before = await page.evaluate(() => JSON.stringify(localStorage))
  await page.click('#auto')
  for (let i = 0; i < MOMENTS_MAX && !await page.isVisible('#ending'); i++) await page.clock.fastForward(2 * MINUTE_MS)
  assert.ok(await page.isVisible('#ending'), 'the lesson does not end by itself')
  assert.equal(await page.evaluate(() => JSON.stringify(localStorage)), before, 'a lesson that plays by itself is stored')
}

/** @param {string} file */
async function check (file) {
  const html = readFileSync(file, 'utf8')
  const lesson = lessonOf(html)
  assert.ok(!lesson || statSync(file).size < LESSON_BYTES_MAX, 'the page has 1 MB or more')
  const isCourse = html.includes('id="course"')
  if (lesson && !isCourse) await checkFit(file, lesson)
  if (options['only-fit']) return
  for (const [name, device] of Object.entries(DEVICES)) {
    await inBrowser(file, device, async (page, address) => {
      const kept = options.keep && join(options.keep, `${basename(file, '.html')}-${name}`)
      let read = ''
      /** @param {string} moment */
      const look = async moment => {
        // On a phone only the picture in words has the values of records.
        read += await checkLayout(page) + await page.evaluate(() => document.getElementById('in-words')?.textContent ?? '')
        if (kept) await page.screenshot({ path: `${kept}-${moment}.png`, animations: 'disabled' })
      }
      await page.goto(address)
      if (html.includes('id="player"')) await page.waitForSelector('.playing')
      // Each question gets the right answer on one device, and a wrong one on the other.
      if (isCourse) await takeCourse(page, look)
      else if (lesson) await takeLesson(page, lesson, name === 'laptop', look, kept && `${kept}.json`)
      else if (html.includes('id="run"')) await takeRun(page, look)
      else await look('whole')
      texts.forEach(text => assert.ok(read.includes(text), `the page does not show ${text}`))
    })
  }
  if (html.includes('id="player"')) await inBrowser(file, DEVICES.laptop, checkMenuClick)
  await checkBarriers(file, isCourse ? null : lesson)
  if (lesson && !isCourse) await inBrowser(file, DEVICES.phone, (page, address) => checkPlaces(page, address, lesson))
  if (lesson && !isCourse) await inBrowser(file, DEVICES.phone, checkAuto)
  if (options.thorough) await checkHandout(file)
  if (options.thorough && lesson && !isCourse) await inBrowser(file, { reducedMotion: 'reduce' }, page => takeLessonByKeys(page, html, lesson))
}

/**
 * @param {string} file
 * @param {LessonData} lesson
 */
async function checkFit (file, lesson) {
  /** @type {string[]} */
  const defects = []
  await inBrowser(file, { reducedMotion: 'reduce' }, async (page, address) => {
    for (const [width, height] of SCREENS) {
      await page.setViewportSize({ width, height })
      await page.goto(address)
      await page.waitForSelector('.playing')
      defects.push(...(await findMisfits(page, lesson)).map(each => `${width}x${height} ${each}`))
      if (width === SCREENS[0][0]) {
        await page.goto(address)
        await page.waitForSelector('.playing')
        defects.push(...(await findMisfits(page, lesson)).map(each => `${width}x${height}, with stored answers, ${each}`))
      }
      await page.evaluate(() => localStorage.clear())
    }
    await page.goto(address)
    await page.waitForSelector('.playing')
    await checkDescriptions(page, lesson)
  })
  assert.ok(defects.length === 0, defects.join('\n'))
}

/**
 * In light and in dark colours: the opening, a question, a result, the last moment and the ending.
 * @param {string} file
 * @param {LessonData | null} lesson
 */
async function checkBarriers (file, lesson) {
  const moments = lesson ? [lesson.moments.find(each => each.asks), lesson.moments.find(each => each.isResult), lesson.moments.at(-1)] : []
  const places = ['', ...moments.flatMap(each => each?.name ?? []), ...lesson ? ['done'] : []]
  for (const device of Object.values(DEVICES)) {
    await inBrowser(file, { ...device, reducedMotion: 'reduce' }, async (page, address) => {
      await page.goto(address)
      if (await page.locator('#player').count() > 0) await page.waitForSelector('.playing')
      for (const place of places) {
        await page.evaluate(place => { location.hash = place }, place)
        // The link to a result opens at its question.
        const at = lesson?.moments.findIndex(each => each.name === place) ?? -1
        for (let i = 0; i < at && await page.getAttribute('#player', 'data-moment') !== place; i++) await page.keyboard.press('ArrowRight')
        assert.deepEqual(await findBarriers(page), [], `at #${place}`)
      }
    })
  }
}

/** @param {string} file */
async function checkHandout (file) {
  for (const isPaper of [true, false]) {
    await inBrowser(file, { ...DEVICES.phone, javaScriptEnabled: isPaper }, async (page, address) => {
      await page.goto(address)
      if (isPaper) {
        await page.waitForSelector('.playing')
        await page.emulateMedia({ media: 'print' })
      }
      assert.ok(await page.isVisible('main') && !await page.isVisible('#player'), 'the page is no hand-out')
      assert.equal(await page.isVisible('body > #no-script:first-child'), !isPaper, 'only a page that cannot play says so, in its first line')
      assert.ok(isPaper || await page.locator('.picture.wide:visible').count() === 0, 'the phone has wide pictures')
    })
  }
}

let good = 0
for (const file of files) {
  try {
    await check(file)
    good++
    console.log(`ok     ${basename(file).padEnd(32)} ${Math.round(statSync(file).size / 1000)} kB`)
  } catch (error) {
    console.log(`FAILED ${basename(file)}\n${error instanceof Error ? error.stack : error}`)
  }
}
await browser.close()
console.log(`${good} of ${files.length} pages have no defect.`)
process.exitCode = good === files.length ? 0 : 1
