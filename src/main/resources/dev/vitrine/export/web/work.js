// The one place of a student's work in a course: the browser's localStorage. All pages and tabs read it.

const LISTS = /** @type {const} */ (['answers', 'finished', 'challenges', 'exercises'])

/** @typedef {Required<StudentWork>[typeof LISTS[number]][number]} WorkItem */

// Sends the event `change` when the work has changed, in this tab or in another one.
export class Work extends EventTarget {
  /** @type {StudentWork} */
  all = { answers: [], finished: [] }

  /** @type {Student} */
  student = { id: '', name: '', savedItems: 0 }

  // False in a frame or a private window without storage, and if the storage is full or unreadable. Then the work lasts as long as the page.
  isStored = true

  // Whether the storage has work that this page cannot read. It is not overwritten without a question.
  #hasUnreadWork = false

  /** @param {string} course */
  constructor (course) {
    super()
    this.course = course
    this.workKey = `vitrine-work-1:${course}`
    // A page of an older version copies all fields of the work into its file. So the student has a separate key.
    this.studentKey = `vitrine-student-1:${course}`
    for (const type of ['storage', 'pageshow']) addEventListener(type, () => this.refresh())
    this.refresh()
  }

  get isEmpty () {
    return itemsOf(this.all).length === 0 && !this.#hasUnreadWork
  }

  // The work of one student only grows, so a count is enough.
  get isSaved () {
    return itemsOf(this.all).length === this.student.savedItems && !this.#hasUnreadWork
  }

  /**
   * @param {string} lesson
   * @param {string} step
   */
  firstAnswer (lesson, step) {
    return this.all.answers.find(each => each.lesson === lesson && each.step === step)
  }

  /**
   * Adds what is new. So only the first answer to a question counts. It can still get its verdict.
   * @param {Partial<StudentWork>} more
   * @param {string} name for a student who has none yet
   */
  add (more, name = '') {
    this.refresh()
    const known = new Set(itemsOf(this.all).map(keyOf))
    const all = listsOf(list => [...this.all[list] ?? [], ...(more[list] ?? []).filter(item => !known.has(keyOf([list, item])))])
    const answers = all.answers.map(first => withVerdict(first, more.answers ?? []))
    this.#write({ ...all, answers }, { ...this.student, name: this.student.name || name })
  }

  /**
   * Deletes all work, because another student begins. Ask the user first.
   * @param {Partial<StudentWork>} work the new student's
   * @param {string} name
   */
  replace (work, name = '') {
    this.isStored = true
    this.#hasUnreadWork = false
    this.#write(listsOf(list => work[list] ?? []), { id: crypto.getRandomValues(new Uint32Array(2)).join('-'), name, savedItems: 0 })
  }

  /** @param {string} name on the file that has all of the work now */
  markSaved (name) {
    this.#write(this.all, { ...this.student, name, savedItems: itemsOf(this.all).length })
  }

  // Reads what other tabs have stored.
  refresh () {
    if (!this.isStored) return
    const before = JSON.stringify([this.all, this.student])
    try {
      const text = localStorage.getItem(this.workKey)
      this.#hasUnreadWork = true
      const all = JSON.parse(text ?? '{"answers":[]}')
      const student = JSON.parse(localStorage.getItem(this.studentKey) ?? '{}')
      if (!isWork(all)) throw new Error('This is not the work of a student.')
      this.#hasUnreadWork = false
      this.all = listsOf(list => all[list] ?? [])
      this.student = { id: '', name: '', savedItems: 0, ...student }
    } catch {
      this.isStored = false
    }
    if (!this.isStored || before !== JSON.stringify([this.all, this.student])) this.dispatchEvent(new Event('change'))
  }

  /**
   * @param {StudentWork} all
   * @param {Student} student
   */
  #write (all, student) {
    this.all = all
    this.student = student
    try {
      if (this.isStored) {
        localStorage.setItem(this.workKey, JSON.stringify(all))
        localStorage.setItem(this.studentKey, JSON.stringify(student))
      }
    } catch {
      this.isStored = false
    }
    this.dispatchEvent(new Event('change'))
  }
}

/**
 * Whether parsed JSON has the lists of a student's work. Only a file from the window has challenges and exercises.
 * @param {any} value
 * @returns {value is StudentWork}
 */
export function isWork (value) {
  if (!Array.isArray(value?.answers) || !LISTS.every(list => Array.isArray(value[list] ?? []))) return false
  /** @type {StudentWork} */
  const { answers, finished, challenges, exercises } = value
  const texts = [
    ...answers.flatMap(each => [each?.lesson, each?.step, each?.question, each?.answer]),
    ...finished ?? [],
    ...[...challenges ?? [], ...exercises ?? []].map(each => each?.lesson)
  ]
  return texts.every(each => typeof each === 'string') && answers.every(each => !('right' in each) || typeof each.right === 'boolean')
}

/**
 * Counts the items of `work` that `other` does not have, and those for which it has another result.
 * @param {StudentWork} work
 * @param {StudentWork} other
 */
export function differences (work, other) {
  const others = new Map(itemsOf(other).map(each => [keyOf(each), each[1]]))
  const unequal = itemsOf(work).filter(each => !agree(each[1], others.get(keyOf(each))))
  const missing = unequal.filter(each => !others.has(keyOf(each))).length
  return { missing, changed: unequal.length - missing }
}

/**
 * An answer from the window has no verdict if the student has left its step early. It gets that of the same answer.
 * @param {Answer} first
 * @param {Answer[]} later
 * @returns {Answer}
 */
function withVerdict (first, later) {
  if ('right' in first) return first
  const { lesson, step, question } = first
  const same = later.find(each => each.lesson === lesson && each.step === step && each.question === question && agree(first, each))
  return same && 'right' in same ? { ...first, right: same.right } : first
}

/**
 * @param {(list: typeof LISTS[number]) => WorkItem[]} items
 * @returns {StudentWork} without empty lists of challenges and exercises
 */
function listsOf (items) {
  const lists = LISTS.map(list => [list, items(list)]).filter(([, its]) => its.length > 0)
  return { answers: [], finished: [], ...Object.fromEntries(lists) }
}

/**
 * @param {StudentWork} work
 * @returns {[string, WorkItem][]} each with the name of its list
 */
function itemsOf (work) {
  return LISTS.flatMap(list => (work[list] ?? []).map(item => /** @type {[string, WorkItem]} */ ([list, item])))
}

/** @param {[string, WorkItem]} entry */
function keyOf ([list, item]) {
  return JSON.stringify(typeof item === 'string' ? [list, item] : [list, item.lesson, isAnswer(item) ? item.step : ''])
}

/**
 * Whether two items with the same key have the same result. The language of an answer does not matter, nor does a missing verdict.
 * @param {WorkItem} one
 * @param {WorkItem | undefined} other
 */
function agree (one, other) {
  if (!isAnswer(one) || !isAnswer(other)) return JSON.stringify(one) === JSON.stringify(other)
  const isSameAnswer = one.choice && other.choice ? one.choice === other.choice : one.answer === other.answer
  return isSameAnswer && one.case === other.case && (one.right ?? other.right) === (other.right ?? one.right)
}

/**
 * @param {WorkItem | undefined} item
 * @returns {item is Answer}
 */
function isAnswer (item) {
  return typeof item === 'object' && 'step' in item
}
