// Types words into the search of a course's page, and compares the results with those that PageSearchTest has written.
//
//   node src/test/js/page-search.mjs PAGE RESULTS

import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { pathToFileURL } from 'node:url'
import { launch, newPage, watch } from './browser.mjs'

const [file, results] = process.argv.slice(2)
const address = pathToFileURL(file).href
const browser = await launch()
try {
  const page = await newPage(browser, {})
  const defects = watch(page, address)
  const shown = () => page.evaluate(() => {
    /** @param {string} selector */
    const visible = selector => [...document.querySelectorAll(selector)].filter(each => each.checkVisibility())
    return {
      lessons: visible('#course [data-lesson]').map(each => each.getAttribute('data-lesson')),
      questions: visible('#questions summary').map(each => each.textContent),
      isNothing: visible('#nothing').length > 0
    }
  })
  await page.goto(address)
  await page.waitForSelector('.playing')
  const whole = await shown()
  for (const { typed, lessons, questions } of JSON.parse(readFileSync(results, 'utf8'))) {
    await page.fill('#search', typed)
    assert.deepEqual({ typed, ...await shown() }, { typed, lessons, questions, isNothing: lessons.length + questions.length === 0 })
  }
  await page.fill('#search', 'xylophone')
  const sheet = JSON.stringify({ answers: [], finished: [whole.lessons[0]] })
  await page.setInputFiles('#file', { name: 'answers.json', mimeType: 'application/json', buffer: Buffer.from(sheet) })
  await page.waitForFunction(() => localStorage.length > 0)
  await page.fill('#search', '')
  assert.equal(await page.locator('#course [data-lesson]').first().textContent(), await page.getAttribute('#course', 'data-done'), 'a lesson that the search has hidden is not done')
  assert.deepEqual(await shown(), whole, 'an empty search does not show the whole course again')
  assert.deepEqual(defects, [])
} finally {
  await browser.close()
}
