// Takes the student through the moments of a lesson.
import { Attempt } from './attempt.js'
import { Auto } from './auto.js'
import { clickInCode, showCode } from './code.js'
import { all, byId, dataAt, element, field, filled, isFreeSpace } from './dom.js'
import { speak } from './speech.js'
import { reducedMotion, wideScreen } from './stage.js'

// A press this soon after a movement has ended was meant to skip it.
const LATE_MS = 400

// The place of the page that says what the lesson is about.
const OPENING = -1

// The keys of a clicker, too.
const FORWARD = ['ArrowRight', 'PageDown']
const BACKWARD = ['ArrowLeft', 'PageUp']

export class Lesson {
  // The index of the shown moment. The last page comes after all of them.
  #at = OPENING

  // Whether the student watches a step act for the first time. Its result is hidden until the end.
  #isActing = false

  // Whether the wide picture and the text of this moment are higher than the screen.
  #isTooHigh = false

  // The answer that is selected and not given yet.
  #selected = ''

  // The answer and the state of the shown question, to notice when another tab changes them.
  #shownQuestion = ''

  // The place whose text a screen reader has said.
  #spokenAt = OPENING

  #endedAtMs = -Infinity
  #text = ''
  #auto = new Auto(() => this.#isOver ? this.#auto.end() : this.#goOn(true))

  /**
   * @param {LessonData} data
   * @param {import('./stage.js').Stage} stage
   * @param {import('./captions.js').Captions} captions
   * @param {import('./saving.js').Saving} saving
   */
  constructor (data, stage, captions, saving) {
    this.data = data
    this.stage = stage
    this.captions = captions
    this.saving = saving
    this.work = saving.work
    this.attempt = new Attempt(data, saving.work)
  }

  start () {
    // The second click of a double click would skip what the first one shows.
    byId('main').onclick = event => { if (event.detail < 2) this.#press() }
    byId('back').onclick = () => this.#goBack()
    byId('restart').onclick = () => this.#reopen(0)
    byId('ask-again').onclick = () => this.#reopen(this.#at)
    byId('again').onclick = () => this.#play(0)
    byId('time').oninput = () => {
      this.stage.stop()
      this.#showPlace(field('time').valueAsNumber)
    }
    byId('number').oninput = () => {
      const number = field('number').valueAsNumber
      this.#select(Number.isSafeInteger(number) ? String(number) : '')
    }
    byId('player').onclick = event => this.#click(event)
    byId('player').onpointerover = event => this.#light(dataAt(event, 'phrase') ?? all('#text [data-phrase]:focus-within')[0]?.dataset.phrase)
    byId('text').addEventListener('click', clickInCode)
    byId('text').addEventListener('focusin', event => this.#light(dataAt(event, 'phrase')))
    for (const type of ['pointerover', 'focusin']) byId('text').addEventListener(type, event => this.stage.reveal(dataAt(event, 'phrase')))
    addEventListener('keydown', event => this.#onKey(event))
    addEventListener('popstate', () => this.#followAddress())
    wideScreen.onchange = () => this.#enter(this.#at, false)
    this.saving.workOfAttempt = () => this.attempt.ownWork
    this.saving.onDeleted = () => this.#goTo(0, false)
    this.work.addEventListener('change', () => this.#followWork())
    this.#followAddress()
    this.#auto.start()
  }

  // Shows the place that the address names: a moment such as #2.3-ask, the first one of #step-2.3, or #done.
  #followAddress () {
    const { moments } = this.data
    const name = location.hash.slice(1)
    const named = name === 'done' ? moments.length : moments.findIndex(each => each.name === name || `step-${each.step}` === name)
    // A reload keeps this state, and a link has none.
    this.attempt.isOwnStep = history.state?.ownStepOf === this.work.student.id
    this.#showInPlaceOf(named)
  }

  #followWork () {
    if (this.#isOver) this.#showEnding()
    else if (this.#shownQuestion !== this.#questionState) this.#showInPlaceOf(this.#at)
  }

  /**
   * Shows a place, or its open question, without a new entry in the browser's history.
   * @param {number} at
   */
  #showInPlaceOf (at) {
    this.#enter(this.#questionOr(at), false)
    if (this.#at !== at) this.#writeAddress('replaceState')
  }

  /**
   * Nobody sees the result of a step before its open question.
   * @param {number} at
   */
  #questionOr (at) {
    const step = this.data.moments[at]?.step
    const question = this.data.moments.findIndex(each => each.asks && each.step === step)
    return question >= 0 && question < at && this.attempt.isOpen(step) ? question : at
  }

  get #questionState () {
    return `${this.attempt.isOpen(this.#moment.step)} ${this.attempt.answer(this.#moment.step)}`
  }

  get #isOver () {
    return this.#at === this.data.moments.length
  }

  get #moment () {
    return this.data.moments[this.#isOver ? this.#at - 1 : Math.max(0, this.#at)]
  }

  get #answer () {
    return this.attempt.answer(this.#moment.step) || this.#selected
  }

  get #view () {
    return this.#moment.views[this.#answer] ?? this.#moment.views['']
  }

  get #waitsForAnswer () {
    return this.#at !== OPENING && !this.#isOver && this.#moment.asks && this.attempt.isOpen(this.#moment.step)
  }

  // The code stands beside its picture.
  get #isWide () {
    return wideScreen.matches && !this.#isTooHigh && this.#moment.name !== 'code'
  }

  get #shots () {
    return this.#isWide ? this.#moment.shots : this.#moment.narrowShots
  }

  // The place in the movement; its length at the moment itself.
  get #place () {
    return field('time').valueAsNumber
  }

  get #waitsAtPhase () {
    return this.#moment.waits && !this.#auto.isOn && this.captions.isInPhase(this.#place)
  }

  // ---- what the student does

  /** @param {Event} event */
  #click (event) {
    const answer = dataAt(event, 'answer')
    const meaning = dataAt(event, 'term') ?? ''
    byId('meaning').textContent = meaning === byId('meaning').textContent ? '' : meaning
    if (meaning) {
      byId('meaning').scrollIntoView({ block: 'nearest' })
    } else if (answer !== undefined && this.#waitsForAnswer) {
      field('number').value = answer
      this.#select(answer)
    } else if (dataAt(event, 'turn') !== undefined) {
      this.#press()
    }
  }

  /** @param {KeyboardEvent} event */
  #onKey (event) {
    if (event.ctrlKey || event.metaKey || event.altKey || event.repeat) return
    const isOnSelected = event.key === ' ' && dataAt(event, 'answer') === this.#selected
    const isTyped = event.key === 'Enter' && event.target === byId('number')
    const target = /** @type {Element} */ (event.target)
    const isTaken = event.key.startsWith('Arrow') && target.matches('pre, input:not(#number:placeholder-shown)')
    if (!isTaken && FORWARD.includes(event.key) && !this.#isOver) {
      event.preventDefault()
      if (this.#nextPhase()) return
      // A teacher may go on without an answer.
      if (this.#waitsForAnswer && !this.#selected) this.#goOn(false)
      else this.#press()
    } else if (!isTaken && BACKWARD.includes(event.key) && this.#at !== OPENING) {
      event.preventDefault()
      if (this.captions.isInPhase(this.#place)) this.#goToPhase(this.captions.previous(this.#place) ?? 0)
      else this.#goBack()
    } else if (!this.#isOver && (isFreeSpace(event) || isOnSelected || isTyped)) {
      event.preventDefault()
      this.#press()
    } else if (event.key === 'Escape') {
      byId('meaning').textContent = ''
    } else if (this.#waitsForAnswer && /^\d$/.test(event.key)) {
      field('number').focus()
      const choice = all('#choices button')[Number(event.key) - 1]
      choice?.focus()
      choice?.click()
    }
  }

  #press () {
    if (performance.now() - this.#endedAtMs < LATE_MS) return
    if (this.#waitsAtPhase) {
      this.#nextPhase()
    } else if (this.#isActing) {
      this.#goTo(this.#at, false)
    } else if (!this.#waitsForAnswer || this.#selected) {
      this.#goOn(false)
    }
  }

  // After the last phase comes the result. False if no phase is shown, and none is to come.
  #nextPhase () {
    const next = this.captions.next(this.#place)
    if (next !== undefined) this.#goToPhase(next)
    else if (this.captions.isInPhase(this.#place)) this.#goTo(this.#at, false)
    else return false
    return true
  }

  /** @param {number} place where the phase begins */
  #goToPhase (place) {
    this.#play(place)
    this.captions.speak()
  }

  /** @param {boolean} isAuto */
  #goOn (isAuto) {
    const at = this.#at
    this.attempt.goOn(at, this.#selected, isAuto)
    this.#goTo(this.#questionOr(at + 1), true)
  }

  #goBack () {
    this.#goTo(this.#questionOr(this.#at - 1), false)
  }

  /** @param {number} at */
  #reopen (at) {
    this.attempt.reopen(at)
    this.#goTo(at, false)
  }

  /** @param {string} answer */
  #select (answer) {
    const scrolled = all('#text pre').map(output => output.scrollLeft)
    this.#selected = answer
    this.stage.stop()
    this.#showView()
    all('#text pre').forEach((output, index) => { output.scrollLeft = scrolled[index] })
  }

  // ---- what the student sees

  /**
   * @param {number} at
   * @param {boolean} moves
   */
  #goTo (at, moves) {
    const isNew = at !== this.#at
    this.#enter(at, moves && !reducedMotion.matches)
    if (isNew) this.#writeAddress('pushState')
    // The next Tab leads to the terms and the answers. With the focus on the text itself, a screen reader would say it twice.
    byId('step').focus({ preventScroll: true })
    scrollTo(0, 0)
  }

  /** @param {'pushState' | 'replaceState'} method */
  #writeAddress (method) {
    const state = this.attempt.isOwnStep ? { ownStepOf: this.work.student.id } : null
    try {
      history[method](state, '', `#${this.#isOver ? 'done' : byId('player').dataset.moment}`)
    } catch {
      // A frame with a sandbox has no address of its own.
    }
  }

  /**
   * @param {number} at
   * @param {boolean} moves
   */
  #enter (at, moves, isTooHigh = false) {
    this.stage.stop()
    this.captions.use([])
    this.#isTooHigh = isTooHigh
    this.#at = at
    this.#selected = ''
    this.#shownQuestion = this.#questionState
    const { name, chapter, isResult } = this.#moment
    const count = this.data.moments.length
    const isStep = at !== OPENING && !this.#isOver
    const plays = moves && isStep && this.#shots.length > 0
    this.#isActing = plays && isResult
    byId('player').dataset.moment = isStep ? name : ''
    byId('screen').className = this.#isOver || this.#view.wide === null ? 'text' : this.#isWide ? 'wide' : 'narrow'
    byId('top').style.setProperty('--done', String(Math.min(1, (at + 1) / count)))
    byId('place').textContent = isStep ? [chapter, `${at + 1}/${count}`].filter(Boolean).join(' · ') : ''
    if (isStep) byId('text').setAttribute('aria-label', filled(byId('text').dataset.place, at + 1))
    byId('step').setAttribute('aria-label', byId(this.#isOver ? 'ending' : isStep ? 'text' : 'opening').getAttribute('aria-label') ?? '')
    byId('meaning').textContent = ''
    byId('back').hidden = at === OPENING
    field('time').max = String(this.#shots.length)
    field('time').valueAsNumber = this.#shots.length
    byId('again').hidden = byId('time').hidden = !isResult || this.#isActing || !isStep
    byId('opening').hidden = at !== OPENING
    byId('text').hidden = !isStep
    byId('main').hidden = this.#isOver
    all('#ending, #restart, #next').forEach(each => { each.hidden = !this.#isOver })
    this.#offerAnswers(isStep)
    this.#showView()
    if (byId('screen').matches('.wide') && byId('screen').offsetHeight > innerHeight + 1) {
      this.#enter(at, moves, true)
      return
    }
    if (this.#isOver) this.#showEnding()
    if (!this.#isActing) this.#speak()
    all('#text pre [data-mark=lit]').slice(0, 1).forEach(value => {
      const output = /** @type {HTMLElement} */ (value.closest('pre'))
      output.scrollTo(value.offsetLeft + value.offsetWidth / 2 - output.clientWidth / 2, value.offsetTop - output.clientHeight / 2)
    })
    if (this.#isActing) this.#auto.wait()
    else this.#auto.read()
    if (plays) this.#play(0)
  }

  /** @param {boolean} isStep */
  #offerAnswers (isStep) {
    const { step } = this.#moment
    const asks = isStep && this.#moment.asks
    const choices = asks ? this.data.questions[step].choices : []
    byId('choices').replaceChildren(...choices.map(choice => {
      const button = element('button', choice.text)
      button.dataset.answer = choice.value
      button.toggleAttribute('disabled', !this.#waitsForAnswer)
      return button
    }))
    if (asks) all('#choices, #number').forEach(each => each.setAttribute('aria-label', this.data.questions[step].text))
    byId('ask-again').hidden = !asks || this.#waitsForAnswer
    byId('typing').hidden = !asks || choices.length > 0
    field('number').value = this.#answer
    field('number').disabled = !this.#waitsForAnswer
  }

  #showView () {
    const main = field('main')
    // The same text is not written again, so that unfolded parts stay open.
    if (!this.#isActing && this.#text !== this.#view.text) byId('text').innerHTML = this.#text = this.#view.text
    showCode()
    const isLong = byId('screen').matches('.text') || all('#text:not([hidden]) :is(#program, .columns)').length > 0
    byId('screen').classList.toggle('long', isLong)
    byId('strip').tabIndex = isLong ? 0 : -1
    if (!this.#isActing && !this.#answer) this.#showNoVerdict()
    all('#choices button').forEach(each => each.setAttribute('aria-pressed', String(each.dataset.answer === this.#answer)))
    this.#nameMain()
    main.disabled = this.#waitsForAnswer && !this.#selected
    this.#paintView()
  }

  #nameMain () {
    const { phase, skip, start } = byId('main').dataset
    const name = this.#waitsAtPhase ? phase : this.#isActing ? skip : this.#at === OPENING ? start : this.#moment.button
    if (byId('main').textContent !== name) byId('main').textContent = name ?? ''
  }

  // Says the verdict, the sentence and the question of a place once, and then what has changed in the picture.
  #speak () {
    const change = this.stage.describe(this.#view.inWords)
    if (this.#spokenAt === this.#at) return
    this.#spokenAt = this.#at
    const shown = this.#isOver ? '#ending > p:is(.sentence, #score)' : this.#at === OPENING ? '#opening > p' : '#text :is(#verdict, .sentence, .task, #program h2)'
    const texts = all(shown).filter(each => !each.closest('[hidden]')).map(each => each.textContent)
    speak(...texts, this.#isOver || this.#at === OPENING ? '' : change)
  }

  // Who has gone on without an answer has given no wrong one.
  #showNoVerdict () {
    for (const verdict of all('#verdict')) {
      verdict.className = 'quiet'
      verdict.textContent = filled(byId('text').dataset.right, this.data.questions[this.#moment.step].because)
      this.#text = ''
    }
  }

  #paintView () {
    const { wide, narrow } = this.#view
    const picture = this.#isWide ? wide : narrow
    if (picture && !this.#isOver) this.stage.show(picture, this.#shots)
    if (this.#at === OPENING) byId('spots').replaceChildren()
  }

  /** @param {number} from */
  #play (from) {
    this.#showPlace(from)
    const stop = this.#moment.waits && !this.#auto.isOn ? this.captions.endOfPhase(from) : undefined
    this.stage.play(from, stop ?? this.#shots.length, place => {
      this.#showPlace(place)
      // Nobody has asked for the first phase, so nothing has said it.
      if (place === stop && from === 0) this.captions.speak()
    })
  }

  /** @param {number} place in the movement; its end is the moment itself */
  #showPlace (place) {
    const shot = this.#shots[place]
    field('time').valueAsNumber = place
    this.captions.use(shot ? this.#shots : [], start => this.#goToPhase(start))
    this.captions.show(place)
    this.#nameMain()
    if (shot) {
      this.stage.move(this.#shots, place)
    } else if (this.#isActing) {
      this.#endedAtMs = performance.now()
      this.#enter(this.#at, false)
    } else {
      this.#paintView()
    }
  }

  /**
   * Lights a phrase and its rings on the stage.
   * @param {string | undefined} phrase
   */
  #light (phrase) {
    all('[data-phrase]').forEach(each => each.classList.toggle('lit', each.dataset.phrase === phrase))
  }

  #showEnding () {
    const answers = this.attempt.entries
    const missed = answers.filter(each => !each.right)
    const { said, right } = byId('missed').dataset
    byId('score').hidden = answers.length === 0
    byId('score').textContent = filled(byId('score').dataset.text, answers.length - missed.length, answers.length)
    byId('earlier').hidden = !this.attempt.differsFromStored
    byId('unfinished').hidden = !this.data.counts || this.work.all.finished.includes(this.data.id)
    byId('mistakes').hidden = missed.length === 0
    byId('missed').replaceChildren(...missed.map(each => {
      const { because, advice } = this.data.questions[each.step]
      const item = element('li', each.question)
      const lines = { bad: `✗ ${filled(said, each.answer)}`, good: this.attempt.valueOnPage(each) && `✓ ${filled(right, because)}`, quiet: advice }
      item.append(...Object.entries(lines).map(([className, text]) => Object.assign(element('div', text), { className })))
      return item
    }))
  }
}
