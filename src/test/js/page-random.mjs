// A random student uses an English site in two tabs, with reloads, links, Auto, files and other students.
// Exits with code 1 if a confirmed first answer is missing or replaced: in the storage, in a saved file, or at its question.
//
//   node src/test/js/page-random.mjs [--first SEED] [--seeds COUNT] [--actions COUNT] SITE

import assert from 'node:assert/strict'
import { createHash } from 'node:crypto'
import { readdirSync, readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { parseArgs } from 'node:util'
import { launch, lessonOf, refuse } from './browser.mjs'
import { withTabs } from './page-tabs.mjs'

/** @typedef {import('./page-tabs.mjs').Tab} Tab */
/** @typedef {Map<string, string>} Answers by lesson and step */

// With more lessons, the student would seldom meet a question twice.
const LESSONS_MAX = 2

const { values: options, positionals: [site] } = parseArgs({
  allowPositionals: true,
  options: { first: { type: 'string', default: '1' }, seeds: { type: 'string', default: '10' }, actions: { type: 'string', default: '80' } }
})
const [firstSeed, seeds, actions] = [options.first, options.seeds, options.actions].map(Number)
if (!site || ![firstSeed, seeds, actions].every(each => Number.isInteger(each) && each > 0)) refuse('Name the folder of a site. Seeds and counts begin at 1.')
const index = join(site, 'index.html')
const lessons = readdirSync(join(site, 'lessons')).sort().flatMap(name => {
  const file = join(site, 'lessons', name)
  const data = lessonOf(readFileSync(file, 'utf8'))
  return data && Object.keys(data.questions).length > 0 ? { file, ...data } : []
})
if (lessons.length === 0) refuse('The site has no lesson with a question.')

/**
 * @param {StudentWork} work
 * @returns {Answers}
 */
function answersOf (work) {
  const answers = new Map(work.answers.map(each => [`${each.lesson} ${each.step}`, each.answer]))
  assert.equal(answers.size, work.answers.length, 'a question has two answers')
  return answers
}

class RandomStudent {
  /** @type {string[]} */
  log = []

  confirmed = 0

  /**
   * The first answers that the browser must have.
   * @type {Answers}
   */
  #first = new Map()

  /**
   * For each tab, the answers since its page was loaded. Null for a question that was skipped or is asked again.
   * @type {Map<string, string | null>[]}
   */
  #attempts = [new Map(), new Map()]

  /** @type {SavedWork[]} */
  #files = []

  #active = 0
  #students = 1
  #draws = 0

  /**
   * @param {number} seed
   * @param {Tab[]} tabs
   */
  constructor (seed, tabs) {
    this.seed = seed
    this.tabs = tabs
    const start = this.#below(lessons.length)
    this.lessons = [...lessons.slice(start), ...lessons.slice(0, start)].slice(0, LESSONS_MAX)
  }

  get #tab () {
    return this.tabs[this.#active]
  }

  get #attempt () {
    return this.#attempts[this.#active]
  }

  /** @param {number} count */
  #below (count) {
    return createHash('sha256').update(`${this.seed} ${this.#draws++}`).digest().readUInt32BE() % count
  }

  /**
   * @template T
   * @param {T[]} items
   */
  #pick (items) {
    return items[this.#below(items.length)]
  }

  async #place () {
    const lesson = this.lessons.find(each => basename(each.file) === decodeURIComponent(basename(new URL(this.#tab.page.url()).pathname)))
    const name = await this.#tab.moment()
    const moment = lesson?.moments.find(each => each.name === name)
    return { lesson, moment, key: `${lesson?.id} ${moment?.step}`, question: moment ? await this.#tab.question() : null }
  }

  async act () {
    const { lesson, moment, key, question } = await this.#place()
    const tab = this.#tab
    /** @type {[string, number, () => Promise<unknown>][]} */
    const choices = [
      ['link', 3, () => this.#followLink()],
      ['reload', 1, () => tab.reload().then(() => this.#attempt.clear())],
      ['other tab', 3, () => tab.reachOthers().then(() => { this.#active = 1 - this.#active })]
    ]
    if (lesson && moment) {
      const later = lesson.moments.slice(lesson.moments.indexOf(moment))
      const count = 1 + this.#below(Math.min(3, later.length))
      /** @param {Moment[]} passed */
      const pass = passed => passed.map(each => each.asks && `${lesson.id} ${each.step}`).forEach(key => {
        if (key && !this.#attempt.has(key) && !this.#first.has(key)) this.#attempt.set(key, null)
      })
      choices.push(
        ['back', 1, () => tab.click('#back')],
        ['skip', 1, () => tab.page.keyboard.press('PageDown').then(() => pass([moment]))],
        [`Auto for ${count}`, 1, () => tab.letAutoPlay(count).then(() => pass(later.slice(0, count)))],
        question?.isOpen ? ['answer', 12, () => this.#answer(key, lesson.questions[moment.step])] : ['go on', question ? 2 : 8, () => tab.click('#main')])
      if (await tab.page.isVisible('#ask-again')) choices.push(['ask again', 5, () => this.#reopen('#ask-again', lesson, later)])
    } else {
      choices.push(['save', 4, () => this.#save()], ['another student', 2, () => this.#changeStudent()])
      if (this.#files.length > 0) choices.push(['load', 5, () => this.#load()])
      if (lesson) choices.push(['start again', 2, () => this.#reopen('#restart', lesson, lesson.moments)])
      else choices.push(['link', 4, () => this.#followLink()])
    }
    if (await tab.page.isVisible('#opening')) choices.splice(0, choices.length, ['start', 1, () => tab.click('#main')])
    const [name, , perform] = this.#pick(choices.flatMap(each => Array.from({ length: each[1] }, () => each)))
    this.log.push(`tab ${this.#active + 1} at ${lesson?.id ?? 'the course'} ${moment?.name ?? ''}: ${name}`)
    await perform()
    await this.#check()
  }

  async #check () {
    assert.deepEqual(answersOf(await this.#tab.stored()), this.#first, 'the stored answers are not the confirmed first ones')
    const { key, question } = await this.#place()
    const expected = this.#attempt.has(key) ? this.#attempt.get(key) : this.#first.get(key)
    if (question && expected !== null) {
      assert.deepEqual(question, { isOpen: expected === undefined, answer: expected ?? '' }, `the question ${key} shows ${JSON.stringify(question)}, and its answer is ${expected}`)
    }
  }

  /** @param {string} detail */
  #note (detail) {
    this.log.push(`${this.log.pop()} ${detail}`)
  }

  async #followLink () {
    const { file, moments } = this.#pick(this.lessons)
    const { step } = this.#pick(moments.filter(each => each.asks))
    const [to, place] = this.#pick([[index, ''], [file, 'done'], [file, step], [file, `step-${step}`], [file, `step-${step}`], [file, this.#pick(moments).name]])
    this.#note(`${basename(to)}#${place}`)
    const before = await this.#tab.page.evaluateHandle(() => document)
    await this.#tab.open(to, place)
    const isSamePage = await before.evaluate(() => true).catch(() => false)
    if (!isSamePage) this.#attempt.clear()
  }

  /**
   * @param {string} key
   * @param {Asked} asked
   */
  async #answer (key, asked) {
    const answer = asked.choices.length > 0 ? this.#pick(asked.choices).text : String(this.#below(12))
    this.#note(answer)
    await this.#tab.answer(answer)
    this.confirmed++
    this.#attempt.set(key, answer)
    if (!this.#first.has(key)) this.#first.set(key, answer)
  }

  /**
   * @param {string} button
   * @param {LessonData} lesson
   * @param {Moment[]} moments
   */
  async #reopen (button, lesson, moments) {
    await this.#tab.click(button)
    moments.forEach(each => this.#attempt.set(`${lesson.id} ${each.step}`, null))
  }

  async #save () {
    const sheet = await this.#tab.save(`Student ${this.#students}`)
    assert.deepEqual(answersOf(sheet), this.#first, 'the saved answers are not the confirmed first ones')
    this.#files.push(sheet)
  }

  /** @param {Answers} answers */
  #replaceWork (answers) {
    this.#first = answers
    this.#students++
    this.#attempts.forEach(each => each.clear())
  }

  async #changeStudent () {
    const deletes = this.#below(2) === 0
    await this.#tab.clickText('Another student?')
    await this.#check()
    this.#note(deletes ? 'deletes' : 'cancels')
    if (deletes) {
      await this.#tab.clickText('Delete all and start again')
      this.#replaceWork(new Map())
    } else {
      await this.#tab.page.keyboard.press('Escape')
    }
  }

  async #load () {
    const sheet = this.#pick(this.#files)
    const inFile = answersOf(sheet)
    const { answers, finished } = await this.#tab.stored()
    const asks = await this.#tab.load(sheet)
    const button = asks ? this.#pick(['#keep-browser', '#take-file', '#merge']) : ''
    this.#note(`${sheet.name} ${button}`)
    if (asks) {
      await this.#check()
      await this.#tab.click(button)
    } else {
      assert.ok([...this.#first].every(([key, answer]) => inFile.get(key) === answer), 'the file lacks confirmed answers, and the page does not ask')
    }
    const isSameStudent = asks ? button === '#merge' : answers.length + finished.length > 0
    if (isSameStudent) this.#first = new Map([...inFile, ...this.#first])
    else if (button !== '#keep-browser') this.#replaceWork(inFile)
  }
}

const browser = await launch()
let good = 0
let confirmed = 0
for (let seed = firstSeed; seed < firstSeed + seeds; seed++) {
  /** @type {string[]} */
  let log = []
  try {
    await withTabs(browser, [index, ...lessons.map(each => each.file)], async newTab => {
      const student = new RandomStudent(seed, [await newTab(), await newTab()])
      log = student.log
      for (const tab of student.tabs) await tab.open(student.lessons[0].file)
      for (let i = 0; i < actions; i++) await student.act()
      assert.ok(student.confirmed > 0, 'the student has answered nothing')
      confirmed += student.confirmed
    })
    good++
  } catch (error) {
    console.log(`FAILED seed ${seed}\n  ${log.join('\n  ')}\n${error instanceof Error ? error.stack : error}`)
  }
}
await browser.close()
console.log(`${good} of ${seeds} random students have lost nothing. They confirmed ${confirmed} answers.`)
process.exitCode = good === seeds ? 0 : 1
