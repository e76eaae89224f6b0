// One attempt at a lesson. It decides which questions are open, and what goes into the student's work.
// The rules are those of the window, and src/test/resources/work-rules.json lists them for both.

export class Attempt {
  // Whether the student has begun the shown step, and Auto has not acted in it.
  isOwnStep = false

  // Whether Auto has gone on to the shown step.
  #hasAutoLed = false

  #hasFinished = false

  /**
   * The answers of this attempt, by step. An empty one means that the lesson went on without an answer.
   * @type {Map<string, string>}
   */
  #given = new Map()

  /**
   * The steps that the student wanted to be asked again.
   * @type {Set<string>}
   */
  #reopened = new Set()

  /**
   * @param {LessonData} lesson
   * @param {import('./work.js').Work} work
   */
  constructor (lesson, work) {
    this.lesson = lesson
    this.work = work
    this.student = work.student.id
    work.addEventListener('change', () => {
      if (this.student === work.student.id) return
      this.student = work.student.id
      this.isOwnStep = this.#hasFinished = false
      this.#given.clear()
      this.#reopened.clear()
    })
  }

  /**
   * The answer of this attempt, or else the stored first one. Empty for none.
   * @param {string} step
   */
  answer (step) {
    const stored = this.#stored(step)
    return this.#given.get(step) || (stored ? this.valueOnPage(stored) : '')
  }

  /** @param {string} step */
  isOpen (step) {
    return step in this.lesson.questions && !this.#given.has(step) && !this.answer(step)
  }

  /**
   * The value of an entry on this page. Empty if the page asks another question than the student has answered,
   * such as that of another case, language or run.
   * @param {Answer} entry
   */
  valueOnPage (entry) {
    const asked = this.lesson.questions[entry.step]
    const choice = asked.choices.find(each => entry.choice ? each.number === entry.choice : each.text === entry.answer)
    const value = asked.choices.length > 0 ? choice?.value ?? '' : entry.answer
    const isSame = entry.question === asked.text && (entry.case ?? 0) === this.lesson.caseNumber
    const isRight = value === asked.right
    return isSame && (entry.right ?? isRight) === isRight ? value : ''
  }

  // The answers that the last page counts.
  get entries () {
    return Object.keys(this.lesson.questions).flatMap(step => this.#entry(step) ?? this.#stored(step) ?? []).filter(each => 'right' in each)
  }

  // Whether a stored first answer is not the one of this attempt.
  get differsFromStored () {
    return [...this.#given].some(([step, value]) => {
      const first = this.work.firstAnswer(this.lesson.id, step)
      return value && first && this.valueOnPage(first) !== value
    })
  }

  /** @returns {StudentWork} */
  get ownWork () {
    return { answers: [...this.#given.keys()].flatMap(step => this.#entry(step) ?? []), finished: this.#hasFinished ? [this.lesson.id] : [] }
  }

  /**
   * Opens the questions from a moment on. The stored answers stay.
   * @param {number} at
   */
  reopen (at) {
    this.#hasFinished = this.#hasAutoLed = false
    for (const { step } of this.lesson.moments.slice(at)) {
      this.#given.delete(step)
      this.#reopened.add(step)
    }
  }

  /**
   * Call it when the lesson goes on to the next moment. Stores the answer at once.
   * @param {number} at the moment that ends; -1 for the opening
   * @param {string} selected the answer to its question; empty for none
   * @param {boolean} isAuto
   */
  goOn (at, selected, isAuto) {
    const { id, counts, moments, questions } = this.lesson
    const hadAutoLed = this.#hasAutoLed
    const isResult = moments[at + 1]?.step !== moments[at]?.step
    if (isResult) this.#hasAutoLed = isAuto
    // The opening and the code after the last step belong to no step.
    if (!moments[at]?.step) return
    const { step, asks } = moments[at]
    this.work.refresh()
    if (asks && (selected || this.isOpen(step))) {
      this.#given.set(step, selected)
      const entry = this.#entry(step)
      if (entry) this.work.add({ answers: [entry] })
    }
    moments.slice(0, at + 1).filter(each => each.asks).forEach(each => this.#judgeStored(each.step))
    if (moments[at - 1]?.step !== step) this.isOwnStep = true
    // If Auto only leaves the result of a step that the student has begun, the step stays the student's.
    if (isAuto && (!isResult || hadAutoLed)) this.isOwnStep = false
    const isEnd = !moments[at + 1]?.step
    if (isEnd && counts && this.isOwnStep && (!(step in questions) || this.answer(step))) {
      this.#hasFinished = true
      this.work.add({ finished: [id] })
    }
  }

  /**
   * A file from the window can have an answer without a verdict. As there, it is judged when its step is played or skipped.
   * @param {string} step
   */
  #judgeStored (step) {
    const first = this.work.firstAnswer(this.lesson.id, step)
    const value = first && !('right' in first) && this.valueOnPage(first)
    if (value) this.work.add({ answers: [{ ...first, right: value === this.lesson.questions[step].right }] })
  }

  /** @param {string} step */
  #stored (step) {
    return step in this.lesson.questions && !this.#reopened.has(step) ? this.work.firstAnswer(this.lesson.id, step) : undefined
  }

  /**
   * @param {string} step
   * @returns {Answer | undefined} of this attempt
   */
  #entry (step) {
    const given = this.#given.get(step)
    if (!given) return undefined
    const asked = this.lesson.questions[step]
    const choice = asked.choices.find(each => each.value === given)
    return {
      lesson: this.lesson.id,
      case: this.lesson.caseNumber || undefined,
      step,
      question: asked.text,
      answer: choice?.text ?? given,
      choice: choice?.number,
      right: given === asked.right
    }
  }
}
