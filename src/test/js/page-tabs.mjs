// A student's browser with its tabs. They share the storage, and their clock stands still until a test moves it.

import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { pathToFileURL } from 'node:url'
import { newContext, watch } from './browser.mjs'
import { click } from './page-journeys.mjs'

/** @typedef {import('playwright-core').Page} Page */

// Longer than Auto waits at any moment.
const AUTO_MS = 120_000

/**
 * Runs a test in a browser that has stored nothing. It also fails on a script error or a request.
 * @param {import('playwright-core').Browser} browser
 * @param {string[]} files the pages that it may open
 * @param {(newTab: () => Promise<Tab>) => Promise<void>} test
 */
export async function withTabs (browser, files, test) {
  const context = await newContext(browser, { viewport: { width: 390, height: 664 }, reducedMotion: 'reduce' })
  await context.clock.install({ time: 0 })
  await context.clock.pauseAt(Date.now())
  /** @type {string[][]} */
  const defects = []
  try {
    await test(async () => {
      const page = await context.newPage()
      defects.push(watch(page, ...files.map(file => pathToFileURL(file).href)))
      return new Tab(page)
    })
    assert.deepEqual(defects.flat(), [])
  } finally {
    await context.close()
  }
}

export class Tab {
  /** @param {Page} page */
  constructor (page) {
    this.page = page
  }

  /**
   * Follows a link.
   * @param {string} file
   * @param {string} place such as `step-1.2`
   */
  async open (file, place = '') {
    await this.page.goto(pathToFileURL(file).href + (place && `#${place}`))
    await this.awaitPlayer()
  }

  async reload () {
    await this.page.reload()
    await this.awaitPlayer()
  }

  // A change of the address reaches the page in a later task, so this waits for a message that is queued after it.
  async awaitPlayer () {
    await this.page.waitForSelector('.playing')
    await this.page.evaluate(() => new Promise(resolve => {
      const { port1, port2 } = new MessageChannel()
      port1.onmessage = resolve
      port2.postMessage('')
    }))
  }

  // Waits until all other tabs have got what this one has stored. The events of a storage arrive in order.
  async reachOthers () {
    const others = this.page.context().pages().filter(each => each !== this.page)
    const heard = await Promise.all(others.map(other => other.evaluateHandle(() => ({
      promise: new Promise(resolve => addEventListener('storage', event => { if (event.key === 'test-mark') resolve(true) }))
    }))))
    await this.page.evaluate(() => localStorage.setItem('test-mark', String(Number(localStorage.getItem('test-mark')) + 1)))
    await Promise.all(heard.map(each => each.evaluate(({ promise }) => promise)))
  }

  // The name of the shown moment. Empty on the opening and the last page.
  async moment () {
    return await this.page.getAttribute('#player', 'data-moment') ?? ''
  }

  /** @param {string} selector */
  async click (selector) {
    assert.ok(await this.page.isVisible(selector), `${selector} is not shown`)
    await click(this.page, selector)
  }

  /** @param {string} text */
  async clickText (text) {
    const control = this.page.locator('#player').getByText(text, { exact: true })
    assert.ok(await control.isVisible(), `the page does not offer "${text}"`)
    await control.click()
  }

  // Whether the shown question takes an answer, and the answer that it marks. Null at other moments.
  question () {
    return this.page.evaluate(() => {
      const number = /** @type {HTMLInputElement} */ (document.getElementById('number'))
      if (!number.checkVisibility() && !document.querySelector('#choices button')) return null
      const marked = document.querySelector('#choices [aria-pressed=true]')?.textContent
      return { isOpen: !number.disabled, answer: marked ?? number.value }
    })
  }

  /** @param {string} answer the text of a choice, or a number */
  async select (answer) {
    assert.ok((await this.question())?.isOpen, 'no question is open')
    const choice = (await this.page.locator('#choices button').allTextContents()).indexOf(answer)
    if (choice >= 0) await this.click(`#choices button:nth-child(${choice + 1})`)
    else await this.page.fill('#number', answer)
  }

  /** @param {string} answer */
  async answer (answer) {
    await this.select(answer)
    await this.click('#main')
  }

  /** @param {number} moments how far Auto goes on, before a key pauses it */
  async letAutoPlay (moments) {
    await this.click('#auto')
    for (let i = 0; i < moments; i++) await this.page.clock.fastForward(AUTO_MS)
    await this.page.keyboard.press('Shift')
  }

  /** @returns {Promise<StudentWork>} as released versions store and read it */
  stored () {
    return this.page.evaluate(() => {
      const key = `vitrine-work-1:${document.getElementById('saving')?.dataset.course}`
      return JSON.parse(localStorage.getItem(key) ?? '{"answers":[],"finished":[]}')
    })
  }

  // Such as `1 of 2`. Empty if the page shows none.
  async score () {
    return await this.page.isVisible('#score') ? (await this.page.innerText('#score')).match(/\d+ of \d+/)?.[0] : ''
  }

  /**
   * @param {string} name
   * @returns {Promise<SavedWork>}
   */
  async save (name) {
    await this.page.fill('#student', name)
    const [download] = await Promise.all([this.page.waitForEvent('download'), this.click('#save')])
    return JSON.parse(readFileSync(await download.path(), 'utf8'))
  }

  /**
   * @param {unknown} sheet
   * @returns {Promise<boolean>} whether the page asks a question
   */
  async load (sheet) {
    await this.page.setInputFiles('#file', { name: 'answers.json', mimeType: 'application/json', buffer: Buffer.from(JSON.stringify(sheet)) })
    // The page clears the field when it has read the file.
    await this.page.waitForFunction(() => /** @type {HTMLInputElement} */ (document.getElementById('file')).value === '')
    return this.page.isVisible('dialog[open]')
  }
}
