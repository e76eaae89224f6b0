// Checks how a page keeps a student's work: by the table that the window follows, too, and in the cases that only a browser has.
// Exits with code 1 if a case fails.
//
//   vitrine export src/test/resources/quick/two-questions.json --language en --html PAGE
//   node src/test/js/page-work.mjs PAGE

import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { launch, lessonOf, refuse } from './browser.mjs'
import { findBarriers } from './page-fit.mjs'
import { checkLayout } from './page-journeys.mjs'
import { withTabs } from './page-tabs.mjs'

/** @typedef {import('./page-tabs.mjs').Tab} Tab */
/** @typedef {(tab: Tab, newTab: () => Promise<Tab>) => Promise<void>} Test */

const file = process.argv[2] ?? refuse('Name the page.')
const { id, moments } = lessonOf(readFileSync(file, 'utf8')) ?? refuse(`${file} plays no lesson.`)

/** @type {{ cases: { rule: string, actions: string[], answers: string[], done: boolean, score?: string }[] }} */
const table = JSON.parse(readFileSync(new URL('../resources/work-rules.json', import.meta.url), 'utf8'))

const WHOLE_LESSON = ['answer No', 'go on', 'answer 2', 'go on', 'go on']
const ITS_ANSWERS = ['1.1 No wrong', '1.2 2 right']
const YES = { lesson: id, step: '1.1', question: 'Is the order stored?', answer: 'Yes', choice: 1, right: true }
const UNJUDGED_YES = { ...YES, right: undefined }
const ELSEWHERE = { lesson: 'other', step: '1.1', question: 'Which?', answer: '5', right: false }
const BEN = { name: 'Ben', answers: [YES, ELSEWHERE], finished: ['other'] }

// What the page of version 4d1f9089 has stored after WHOLE_LESSON.
const RELEASED = readFileSync(new URL('../resources/released/page-work-4d1f9089.json', import.meta.url), 'utf8')

/**
 * @param {Tab} tab
 * @param {string[]} actions in the words of the table
 */
async function perform (tab, ...actions) {
  for (const action of actions) {
    const name = await tab.moment()
    const at = moments.findIndex(each => each.name === name)
    const toResult = moments.findLastIndex(each => each.step === moments[at]?.step) - at
    const [, verb, argument] = action.match(/^(select|answer|play from|next student:) (.+)/) ?? ['', action, '']
    if (verb === 'select') await tab.select(argument)
    else if (verb === 'answer') await tab.answer(argument)
    else if (verb === 'see the result') for (let i = 0; i < toResult; i++) await tab.click('#main')
    else if (verb === 'go on') for (let i = 0; i <= toResult; i++) await tab.click('#main')
    else if (verb === 'start again') await tab.click('#restart')
    else if (verb === 'restart') await tab.reload()
    else if (verb === 'switch Auto on and off') for (let i = 0; i < 2; i++) await tab.click('#auto')
    else if (verb === 'Auto shows the result') await tab.letAutoPlay(toResult)
    else if (verb === 'Auto goes on') await tab.letAutoPlay(toResult + 1)
    else if (verb === 'next student:') for (const text of ['Another student?', argument]) await tab.clickText(text)
    else if (verb === 'play from') {
      await tab.open(file, `step-${argument}`)
      if (!(await tab.question())?.isOpen) await tab.clickText('Ask again')
    } else assert.fail(`unknown action: ${action}`)
  }
}

/**
 * @param {Tab} tab
 * @param {string[]} answers
 * @param {boolean} done
 */
async function expectWork (tab, answers, done) {
  const work = await tab.stored()
  const stored = work.answers.map(each => `${each.step} ${each.answer} ${'right' in each ? each.right ? 'right' : 'wrong' : 'unjudged'}`)
  assert.deepEqual({ answers: stored, done: work.finished.includes(id) }, { answers, done })
}

/**
 * The page shows the first answers of WHOLE_LESSON.
 * @param {Tab} tab
 */
async function expectShown (tab) {
  for (const [step, answer] of [['1.1', 'No'], ['1.2', '2']]) {
    await tab.open(file, `step-${step}`)
    assert.deepEqual(await tab.question(), { isOpen: false, answer })
  }
  await tab.open(file, 'done')
  assert.equal(await tab.score(), '1 of 2')
}

/**
 * Stores Ann's work, and loads Ben's file up to the page's question.
 * @param {Tab} tab
 */
async function loadOther (tab) {
  await perform(tab, ...WHOLE_LESSON)
  await tab.save('Ann')
  assert.ok(await tab.load(BEN), 'the page does not ask')
  await expectWork(tab, ITS_ANSWERS, true)
}

/** @type {Record<string, Test>} */
const ONLY_ON_PAGES = {
  async 'The work that a released page has stored is found' (tab) {
    await tab.page.evaluate(text => localStorage.setItem('vitrine-work-1:', text), RELEASED)
    await tab.reload()
    await expectShown(tab)
    const { answers, finished } = await tab.save('Ann')
    assert.deepEqual({ answers, finished }, JSON.parse(RELEASED))
  },
  async 'A released page can read what this one stores' (tab) {
    await perform(tab, ...WHOLE_LESSON)
    await tab.save('Ann')
    assert.deepEqual(await tab.stored(), JSON.parse(RELEASED))
  },
  async 'An answer is stored before its step has moved' (tab) {
    await tab.page.emulateMedia({ reducedMotion: 'no-preference' })
    await tab.answer('No')
    assert.equal(await tab.page.innerText('#main'), 'Show the result')
    await expectWork(tab, ITS_ANSWERS.slice(0, 1), false)
  },
  async 'A loaded file shows its answers' (tab) {
    await perform(tab, ...WHOLE_LESSON)
    const sheet = await tab.save('Ann')
    await tab.page.evaluate(() => [localStorage, sessionStorage].forEach(each => each.clear()))
    await tab.reload()
    assert.ok(!await tab.load(sheet), 'the page asks, and has no work')
    assert.equal(await tab.score(), '1 of 2')
    assert.equal(await tab.page.inputValue('#student'), 'Ann')
    await expectShown(tab)
  },
  async 'An open tab shows the answers of another one' (tab, newTab) {
    const second = await newTab()
    await second.open(file, 'step-1.1')
    await perform(second, ...WHOLE_LESSON)
    await second.reachOthers()
    assert.deepEqual(await tab.question(), { isOpen: false, answer: 'No' })
    await expectShown(tab)
  },
  async 'The next student finds open questions in each tab' (tab, newTab) {
    await perform(tab, ...WHOLE_LESSON.slice(0, 3))
    const second = await newTab()
    await second.open(file, 'done')
    await perform(second, 'next student: Delete all and start again')
    await second.reachOthers()
    await perform(tab, 'answer 7')
    await expectWork(tab, ['1.2 7 wrong'], false)
  },
  async 'The question before a deletion warns of unsaved work, and no key deletes it' (tab) {
    await perform(tab, ...WHOLE_LESSON)
    for (const [key, warning] of [['Escape', /not saved in a file/], ['Enter', /Saved files stay/], ['Space', /Saved files stay/]]) {
      await tab.clickText('Another student?')
      assert.ok(await tab.page.isVisible('dialog[open]'), 'the page does not ask')
      assert.match(await tab.page.innerText('dialog[open]'), new RegExp(warning))
      await tab.page.keyboard.press('ArrowLeft')
      await tab.page.keyboard.press(String(key))
      await expectWork(tab, ITS_ANSWERS, true)
      await tab.save('Ann')
    }
  },
  async 'The student can keep the work in the browser' (tab) {
    await loadOther(tab)
    assert.match(await tab.page.innerText('dialog[open]'), /Ann\. Answers: 2[^]*Ben\. Answers: 2[^]*differ: 1/)
    await tab.click('#keep-browser')
    await expectWork(tab, ITS_ANSWERS, true)
    assert.equal(await tab.page.inputValue('#student'), 'Ann')
  },
  async 'The student can take the work of the file' (tab) {
    await loadOther(tab)
    await tab.click('#take-file')
    await expectWork(tab, ['1.1 Yes right', '1.1 5 wrong'], false)
    assert.equal(await tab.page.inputValue('#student'), 'Ben')
    assert.equal(await tab.score(), '1 of 1')
  },
  async 'The student can merge both' (tab) {
    await loadOther(tab)
    await tab.click('#merge')
    await expectWork(tab, [...ITS_ANSWERS, '1.1 5 wrong'], true)
  },
  async 'Both questions fit a phone, and have no barrier' (tab) {
    await loadOther(tab)
    await tab.page.clock.resume()
    for (const next of ['#other-student', '#back']) {
      await checkLayout(tab.page)
      assert.deepEqual(await findBarriers(tab.page), [])
      await tab.page.keyboard.press('Escape')
      await tab.click(next)
    }
  },
  async 'A file from the window loses nothing, and its answers get their verdicts' (tab) {
    const more = { challenges: [{ lesson: 'a', settings: { 'shop.acks': 'all' } }], exercises: [{ lesson: 'b', passed: 1, tests: 2 }] }
    await tab.load({ name: 'Ann', answers: [UNJUDGED_YES], ...more })
    await expectWork(tab, ['1.1 Yes unjudged'], false)
    assert.deepEqual(await tab.question(), { isOpen: false, answer: 'Yes' })
    await perform(tab, 'go on')
    await tab.open(file, 'done')
    const { date, ...saved } = /** @type {SavedWork & { date?: string }} */ (await tab.save('Ann'))
    assert.deepEqual(saved, { name: 'Ann', answers: [YES], finished: [], ...more })
  },
  async 'An answer without a verdict is not wrong, and is saved as it is' (tab) {
    await tab.open(file, 'done')
    await tab.load({ name: 'Ann', answers: [UNJUDGED_YES] })
    assert.equal(await tab.score(), '')
    assert.ok(!await tab.page.isVisible('#mistakes'))
    assert.deepEqual((await tab.save('Ann')).answers.map(each => 'right' in each), [false])
  },
  async 'The first answer gets the verdict, and not a second one' (tab) {
    await tab.load({ answers: [UNJUDGED_YES] })
    await perform(tab, 'play from 1.1', 'answer No')
    await expectWork(tab, ['1.1 Yes right'], false)
  },
  async 'An answer gets its verdict if the student goes on at a later step' (tab) {
    await tab.load({ answers: [UNJUDGED_YES] })
    await perform(tab, 'play from 1.2', 'answer 2', 'go on', 'go on')
    await expectWork(tab, ['1.1 Yes right', '1.2 2 right'], true)
    assert.equal(await tab.score(), '2 of 2')
  },
  async 'The same answer with and without a verdict is no conflict, and the verdict stays' (tab) {
    await tab.load({ name: 'Ann', answers: [UNJUDGED_YES] })
    assert.ok(await tab.load({ answers: [YES] }), 'the page does not ask')
    assert.ok(!await tab.page.isVisible('#conflicts'))
    await tab.click('#merge')
    await expectWork(tab, ['1.1 Yes right'], false)
    assert.ok(!await tab.load({ name: 'Ann', answers: [UNJUDGED_YES] }), 'the page asks, and nothing differs')
    await expectWork(tab, ['1.1 Yes right'], false)
  },
  async 'A stored answer to another question is kept, and is not shown as this one' (tab) {
    await tab.load({ answers: [{ ...YES, question: 'Is the broker up?' }] })
    await perform(tab, 'answer No')
    await expectWork(tab, ['1.1 Yes right'], false)
  },
  async 'A file with a mistake changes nothing' (tab) {
    await perform(tab, ...WHOLE_LESSON)
    for (const sheet of [null, { answers: [null] }, { ...BEN, name: 5 }, { ...BEN, finished: 'other' }, { ...BEN, course: 'another' }]) {
      assert.ok(!await tab.load(sheet))
      assert.match(await tab.page.innerText('#kept'), /has no answers of this course/)
      await expectWork(tab, ITS_ANSWERS, true)
    }
  },
  async 'Unreadable work is not overwritten, and the page says that it stores nothing' (tab) {
    await tab.page.evaluate(() => localStorage.setItem('vitrine-work-1:', '{"answers":7}'))
    await perform(tab, 'restart', ...WHOLE_LESSON)
    assert.deepEqual(await tab.stored(), { answers: 7 })
    assert.ok(await tab.page.isVisible('#unstored'))
    assert.equal((await tab.save('Ann')).answers.length, 2)
  },
  async 'A link to the end does not finish a lesson' (tab) {
    for (const [place, ...buttons] of [['done', '#back', '#main'], ['1.3', '#main']]) {
      await tab.open(file, place)
      for (const button of buttons) await tab.click(button)
      await expectWork(tab, [], false)
      assert.ok(await tab.page.isVisible('#unfinished'))
    }
  },
  async 'A reload at the last result keeps the step the student\'s' (tab) {
    await perform(tab, ...WHOLE_LESSON.slice(0, -1), 'see the result', 'restart', 'go on')
    await expectWork(tab, ITS_ANSWERS, true)
  },
  async 'A link to a step opens at its question, and so does Back' (tab) {
    await tab.open(file, '1.2')
    assert.equal(await tab.moment(), '1.2-ask')
    await tab.click('#back')
    assert.equal(await tab.moment(), '1.1-ask')
  },
  async 'A question stays closed after its result was shown without an answer' (tab) {
    for (const key of ['ArrowRight', 'ArrowLeft']) await tab.page.keyboard.press(key)
    assert.deepEqual(await tab.question(), { isOpen: false, answer: '' })
  }
}

/** @type {[string, Test][]} */
const tests = table.cases.map(({ rule, actions, answers, done, score }) => [rule, async tab => {
  await perform(tab, ...actions)
  await expectWork(tab, answers, done)
  if (score) assert.equal(await tab.score(), score)
}])
tests.push(...Object.entries(ONLY_ON_PAGES))

const browser = await launch()
let good = 0
for (const [rule, test] of tests) {
  try {
    await withTabs(browser, [file], async newTab => {
      const tab = await newTab()
      await tab.open(file, 'step-1.1')
      await test(tab, newTab)
    })
    good++
  } catch (error) {
    console.log(`FAILED ${rule}\n${error instanceof Error ? error.stack : error}`)
  }
}
await browser.close()
console.log(`A page keeps a student's work rightly in ${good} of ${tests.length} cases.`)
process.exitCode = good === tests.length ? 0 : 1
