// Uses the page of a lesson or a run as its reader does. Throws at the first defect.

import assert from 'node:assert/strict'

/** @typedef {import('playwright-core').Page} Page */
/** @typedef {(moment: string) => Promise<void>} Look */

const LETTER_MIN = 12

/**
 * No letter is too small, and the page is not wider than the screen. Returns the shown text.
 * @param {Page} page
 */
export async function checkLayout (page) {
  const { smallest, width, text } = await page.evaluate(() => {
    const walker = document.createTreeWalker(document.querySelector('#player') ?? document.body, NodeFilter.SHOW_TEXT)
    let smallest = Infinity
    let text = ''
    while (walker.nextNode()) {
      const parent = walker.currentNode.parentElement
      if (parent?.checkVisibility()) {
        const scale = parent instanceof SVGGraphicsElement ? parent.getScreenCTM()?.a ?? 0 : 1
        const letters = walker.currentNode.textContent ?? ''
        if (letters.trim()) smallest = Math.min(smallest, parseFloat(getComputedStyle(parent).fontSize) * scale)
        text += letters
      }
    }
    return { smallest, width: document.documentElement.scrollWidth, text }
  })
  assert.ok(smallest >= LETTER_MIN - 0.01, `a letter has ${smallest} pixels`)
  assert.ok(width <= (page.viewportSize()?.width ?? 0), `the page is ${width} pixels wide`)
  return text
}

/**
 * A click of the mouse. It does not wait for frames, so a whole course takes minutes.
 * @param {Page} page
 * @param {string} selector
 */
export async function click (page, selector, clickCount = 1) {
  const { x, y } = await page.evaluate(selector => {
    const target = document.querySelector(selector)
    if (!target) throw new Error(`there is no ${selector}`)
    target.scrollIntoView({ block: 'center', inline: 'center', behavior: 'instant' })
    const box = target.getClientRects()[0]
    return { x: box.x + box.width / 2, y: box.y + box.height / 2 }
  }, selector)
  await page.mouse.click(x, y, { clickCount })
}

/**
 * Answers right and wrong in turn.
 * @param {Page} page
 * @param {LessonData} lesson
 * @param {boolean} isLaptop then it moves, and the first answer is right
 * @param {Look} look
 * @param {string | undefined} answersFile where to save the answers
 */
export async function takeLesson (page, lesson, isLaptop, look, answersFile) {
  /** @type {boolean[]} */
  const given = []
  const replayed = lesson.moments.filter(each => each.isResult).sort((a, b) => a.shots.length - b.shots.length)[0]
  const withPhases = lesson.moments.find(each => new Set(each.shots.map(shot => shot.caption)).size > 3)
  const withTerm = lesson.moments.find(each => each.views[''].text.includes('data-term'))
  const withPhrase = lesson.moments.find(each => each.views[''].wide?.spots.includes('data-phrase="0"') && each.views[''].text.includes('data-phrase="0"'))
  // The test decides when the next frame comes.
  await page.clock.pauseAt(Date.now() + 60_000)
  await look('opening')
  await click(page, '#main')
  for (const moment of lesson.moments) {
    assert.equal(await page.evaluate(() => document.getElementById('player')?.dataset.moment), moment.name)
    if (isLaptop && moment.isResult) await passMovement(page, moment, moment === replayed)
    else if (isLaptop) await page.clock.fastForward(500)
    await look(moment.name)
    const asked = lesson.questions[moment.step]
    if (asked && moment.name === moment.step) {
      assert.equal(await page.getAttribute('#verdict', 'class'), given.at(-1) ? 'good' : 'bad')
    }
    if (moment === replayed) await checkAgain(page, moment)
    if (moment === withPhases) await checkPhases(page, moment)
    if (moment === withTerm) await checkTerm(page)
    if (moment === withPhrase) await checkPhrase(page)
    if (moment.name === 'code') await checkCode(page)
    if (moment.asks) {
      const isRight = (given.length % 2 === 0) === isLaptop
      given.push(isRight)
      await answer(page, asked, isRight, isLaptop)
    }
    await click(page, await page.locator('[data-turn]').count() > 0 ? '[data-turn]' : '#main')
  }
  assert.ok(await page.isVisible('#ending'), 'the lesson has not ended')
  assert.equal(await page.locator('#missed li').count(), given.filter(isRight => !isRight).length)
  assert.equal(await page.isVisible('#mistakes h2'), given.includes(false), 'only wrong answers have their heading')
  await look('ending')
  if (answersFile) {
    await page.fill('#student', 'Zoë "Z" </script> 🍕')
    const [download] = await Promise.all([page.waitForEvent('download'), click(page, '#save')])
    await download.saveAs(answersFile)
  }
  await click(page, '#back')
  assert.ok(await page.isVisible('#text'), 'Back does not show the last step')
}

/**
 * @param {Page} page
 * @param {Moment} moment
 * @param {boolean} watches otherwise the student skips it
 */
async function passMovement (page, moment, watches) {
  assert.equal(await page.isVisible('#again'), false, 'the result comes before the movement')
  if (watches || moment.waits) await letPlay(page, moment)
  // A double click must not skip the result, too.
  else await click(page, '#main', 2)
}

/**
 * Shows a step again, and goes through its phases by keys and by a click.
 * @param {Page} page
 * @param {Moment} moment
 */
async function checkPhases (page, moment) {
  const text = await page.innerText('#text')
  await click(page, '#again')
  await page.keyboard.press('ArrowRight')
  assert.ok(await page.isVisible('#said') && !await page.isVisible('#text'), 'the phase does not speak alone')
  if (moment.waits) {
    const said = await page.innerText('#said')
    for (let ms = 0; ms <= moment.shots.length * 40; ms += 500) await page.clock.fastForward(500)
    assert.equal(await page.innerText('#said'), said, 'the phase does not wait')
  }
  await stepThroughPhases(page)
  for (let i = 0; i < moment.shots.length && await page.isVisible('#said'); i++) await page.keyboard.press('ArrowRight')
  assert.equal(await page.getAttribute('#player', 'data-moment'), moment.name, 'the last phase does not lead to the result')
  assert.equal(await page.innerText('#text'), text)
  assert.equal(await page.isVisible('#caption'), false)
}

/**
 * The page shows the first phase of an episode.
 * @param {Page} page
 */
async function stepThroughPhases (page) {
  const current = () => page.getAttribute('#phases [aria-current=step]', 'aria-label')
  const first = await current()
  const room = await page.locator('#controls').boundingBox()
  if (await page.locator('#phases button').count() < 2) return
  await page.keyboard.press('ArrowRight')
  assert.notEqual(await current(), first, '→ does not go to the next phase')
  assert.deepEqual(await page.locator('#controls').boundingBox(), room, 'the controls move with the sentence')
  await page.keyboard.press('ArrowLeft')
  assert.equal(await current(), first, '← does not go to the previous phase')
  await click(page, '#phases button:nth-child(2)')
  assert.equal(await page.getAttribute('#phases button:nth-child(2)', 'aria-current'), 'step')
}

/**
 * Returns how many different pictures were seen.
 * @param {Page} page
 * @param {Moment} moment
 */
async function letPlay (page, moment) {
  const seen = new Set()
  for (let ms = 0; ms <= Math.max(moment.shots.length, moment.narrowShots.length) * 40; ms += 500) {
    seen.add(await page.innerHTML('#pictures'))
    await page.clock.fastForward(500)
    if (moment.waits && await page.isVisible('#said')) await click(page, '#main')
  }
  return seen.add(await page.innerHTML('#pictures')).size
}

/**
 * @param {Page} page
 * @param {Moment} moment
 */
async function checkAgain (page, moment) {
  const result = await page.innerHTML('#strips')
  await click(page, '#again')
  assert.ok(await letPlay(page, moment) > 1, 'Show that again shows nothing')
  assert.ok(await page.innerHTML('#strips') === result, 'Show that again ends with another picture')
}

/** @param {Page} page */
async function checkTerm (page) {
  await click(page, '#text .term')
  assert.match(await page.innerText('#meaning'), /.+: .+/)
  await page.keyboard.press('Escape')
  assert.equal(await page.innerText('#meaning'), '')
}

/** @param {Page} page */
async function checkPhrase (page) {
  await click(page, '#text [data-phrase="0"]')
  assert.ok(await page.locator('#spots .lit').count() > 0, 'a phrase lights nothing')
  await page.keyboard.press('Escape')
}

/** @param {Page} page */
async function checkCode (page) {
  await click(page, '[data-language=java]')
  assert.deepEqual(await page.locator('[data-example]:visible').evaluateAll(all => all.map(each => each.dataset.example)), ['java'])
  await page.locator('[data-example=java] [data-phrase]').first().focus()
  assert.ok(await page.locator('#spots .lit').count() > 0, 'a line of code lights nothing')
  assert.match(await page.textContent('[data-example=java] details pre') ?? '', /^import [^]*localhost:19092/)
}

/**
 * @param {Page} page
 * @param {Asked} asked
 * @param {boolean} isRight
 * @param {boolean} prefersPlace whether to click on the stage or in an output, where that is possible
 */
async function answer (page, asked, isRight, prefersPlace) {
  assert.ok(await page.isDisabled('#main'), 'a question can be skipped')
  const wrong = asked.choices.find(each => each.value !== asked.right)?.value ?? String(Number(asked.right) + 1)
  const value = isRight ? asked.right : wrong
  const place = `:is(#spots, #text) [data-answer="${value}"]`
  if (prefersPlace && await page.locator(place).first().isVisible()) await click(page, place)
  else if (asked.choices.length > 0) await click(page, `#choices [data-answer="${value}"]`)
  else await page.fill('#number', value)
}

/**
 * Reload, Back and Forward keep the place. The theme stays, and saved answers can be loaded.
 * @param {Page} page with reduced motion
 * @param {string} address
 * @param {LessonData} lesson
 */
export async function checkPlaces (page, address, lesson) {
  /** @param {number} at */
  const isAt = at => page.waitForSelector(`.playing [data-moment="${lesson.moments[at].name}"]`)
  await page.goto(`${address}#${lesson.moments[0].name}`)
  await isAt(0)
  if (lesson.moments.length > 1) {
    if (lesson.moments[0].asks) await page.keyboard.press('1')
    await page.keyboard.press('PageDown')
    await click(page, '#dark')
    await page.reload()
    await isAt(1)
    assert.equal(await page.getAttribute('#dark', 'aria-pressed'), 'false', 'the theme is forgotten')
    await page.goBack()
    await isAt(0)
    await page.goForward()
    await isAt(1)
    await page.keyboard.press('ArrowLeft')
    await isAt(0)
  }
  await page.evaluate(() => localStorage.clear())
  const course = await page.getAttribute('#saving', 'data-course')
  const answers = [{ lesson: 'other', step: '1.1', question: 'Which?', answer: '2', right: true }]
  for (const [text, said] of [['[1', /^\D+$/], [JSON.stringify({ name: 'Ann', course, answers, finished: [] }), /\b1\b/]]) {
    await page.setInputFiles('#file', { name: 'answers.json', mimeType: 'application/json', buffer: Buffer.from(String(text)) })
    await page.locator('#kept', { hasText: said }).waitFor({ state: 'attached' })
  }
  assert.equal(await page.inputValue('#student'), 'Ann')
}

/**
 * The first page of a site.
 * @param {Page} page
 * @param {Look} look
 */
export async function takeCourse (page, look) {
  await page.waitForSelector('[data-turn]')
  const button = await page.locator('#main').boundingBox()
  assert.ok(button && button.y + button.height <= (page.viewportSize()?.height ?? 0), 'the button is below the screen')
  await look('first')
  await click(page, '#main')
  await page.waitForSelector('#next')
  await look('killed')
  assert.doesNotMatch(await page.innerText('#text'), /Not quite|Right answer/, 'the page judges an answer, and has asked nothing')
  assert.match(await page.innerText('#text'), /^Broker 2 /, 'the page does not say what has happened')
  const title = await page.locator('#course .cards a').first().innerText()
  const first = page.locator('#course .cards a').getByText(title, { exact: true })
  await page.fill('#search', title.toUpperCase())
  assert.ok(await first.isVisible(), 'the search does not find a title')
  await look('found')
  await page.fill('#search', 'qqq')
  assert.ok(!await first.isVisible() && await page.isVisible('#nothing'), 'the search finds too much')
}

/**
 * In a frame that may only run scripts, and so has no storage.
 * @param {Page} page
 * @param {string} html
 * @param {LessonData} lesson
 */
export async function takeLessonByKeys (page, html, lesson) {
  await page.setContent('<iframe sandbox="allow-scripts" width="800" height="600"></iframe>')
  await page.locator('iframe').evaluate((frame, html) => frame.setAttribute('srcdoc', html), html)
  const frame = page.frameLocator('iframe')
  await frame.locator('#top h1').click()
  await page.keyboard.press('Space')
  for (const moment of lesson.moments) {
    await frame.locator(`[data-moment="${moment.name}"] #step:focus`).waitFor()
    assert.doesNotMatch(await frame.locator('#player').ariaSnapshot(), /- (button|slider|spinbutton|link)(:|$| \[)/m, 'a control has no name')
    if (moment.asks) await page.keyboard.press('1')
    await page.keyboard.press('Space')
  }
  await frame.locator('#strip:has(#step:focus) #ending').waitFor()
}

/**
 * @param {Page} page
 * @param {Look} look
 */
export async function takeRun (page, look) {
  const place = async () => Number(await page.inputValue('#time'))
  const last = Number(await page.getAttribute('#time', 'max'))
  await page.clock.pauseAt(Date.now() + 60_000)
  await look('start')
  assert.equal(await place(), Number(await page.getAttribute('#main', 'data-first')))
  await page.fill('#time', '0')
  await page.focus('#main')
  await page.keyboard.press('ArrowRight')
  if (await place() > 0) await stepThroughPhases(page)
  await page.fill('#time', '0')
  await click(page, '#main')
  await page.clock.fastForward(400)
  assert.equal(await place(), Math.min(last, 10))
  await page.selectOption('#speed', '2')
  await page.clock.fastForward(400)
  assert.equal(await place(), Math.min(last, 30))
  await click(page, '#main')
  await page.clock.fastForward(400)
  assert.ok(last <= 30 || await place() === 30, 'Pause does not pause')
  if (await page.locator('.marked button').count() > 0) {
    await click(page, '.marked button')
    assert.equal(await place(), Number(await page.locator('.marked button').first().getAttribute('data-shot')))
    await look('mark')
  }
  await click(page, '#time')
  assert.ok(Math.abs(await place() - last / 2) <= 1 + last / 50, 'the slider does not move')
  await look('middle')
  await page.keyboard.press('End')
  assert.equal(await place(), last)
  await look('end')
}
