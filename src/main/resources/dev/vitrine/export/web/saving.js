// The controls of a student's work: they save it as the file for the teacher, load such a file, and make room for another student.
import { all, byId, field, filled } from './dom.js'
import { differences, isWork } from './work.js'

// The answers to a whole course have some kilobytes.
const FILE_BYTES_MAX = 5_000_000

export class Saving {
  /**
   * What the student has done since the lesson last started. The page of the course has none.
   * @type {() => StudentWork}
   */
  workOfAttempt = () => ({ answers: [], finished: [] })

  // Called when the student has deleted all work in this tab.
  onDeleted = () => {}

  /**
   * The file that waits for the student's decision.
   * @type {SavedWork}
   */
  #sheet = { answers: [], finished: [] }

  // The student whose name the field has got.
  #named = ''

  // They say which lessons are done. A search takes some of them out of the page.
  #signs = all('[data-lesson]')

  /** @param {import('./work.js').Work} work */
  constructor (work) {
    this.work = work
  }

  start () {
    byId('save').onclick = () => this.#save()
    byId('load').onclick = () => {
      // Only now, or a screen reader would say the count in place of the lesson's end.
      byId('kept').setAttribute('role', 'status')
      byId('file').click()
    }
    byId('file').onchange = () => this.#load()
    byId('other-student').onclick = () => this.#ask('deleting')
    byId('delete-answers').onclick = () => {
      this.work.replace({})
      this.onDeleted()
    }
    byId('keep-run').onclick = () => this.work.replace(this.workOfAttempt())
    byId('take-file').onclick = () => this.#takeFile()
    byId('merge').onclick = () => this.work.add(this.#sheet, this.#name || this.#sheet.name)
    for (const dialog of /** @type {HTMLDialogElement[]} */ (all('dialog'))) {
      // The keys of the lesson do not act behind a question.
      dialog.onkeydown = event => event.stopPropagation()
      // The second click of a double click must not answer the question that the first one has opened.
      dialog.addEventListener('click', event => {
        if (event.detail > 1) event.stopPropagation()
        else if (event.target instanceof HTMLButtonElement) dialog.close()
      }, true)
    }
    this.work.addEventListener('change', () => this.#show())
    this.#show()
  }

  get #name () {
    return this.work.student.name || field('student').value.trim()
  }

  // An open question follows the work, too, because another tab can change it.
  #show () {
    const { all: work, student, isStored, isSaved } = this.work
    const named = JSON.stringify([student.id, student.name])
    if (this.#named !== named) field('student').value = student.name
    this.#named = named
    fill('kept', work.answers.length)
    byId('unstored').hidden = isStored
    for (const sign of this.#signs) {
      sign.textContent = work.finished.includes(sign.dataset.lesson ?? '') ? byId('course').dataset.done ?? '' : ''
    }
    all('dialog [data-unsaved]').forEach(each => { each.hidden = each.dataset.unsaved === String(isSaved) })
    byId('keep-run').hidden = this.workOfAttempt().answers.length === 0
    const nobody = byId('choosing').dataset.nobody ?? ''
    fill('in-browser', this.#name || nobody, work.answers.length, work.finished.length)
    fill('in-file', this.#sheet.name || nobody, this.#sheet.answers.length, this.#sheet.finished?.length ?? 0)
    const { changed } = differences(this.#sheet, work)
    fill('conflicts', changed)
    byId('conflicts').hidden = changed === 0
  }

  /** @param {string} id of the question */
  #ask (id) {
    const dialog = /** @type {HTMLDialogElement} */ (byId(id))
    this.work.refresh()
    this.#show()
    dialog.showModal()
  }

  // Asks first, unless the browser has no work, or only a part of the same student's file.
  async #load () {
    const file = field('file').files?.[0]
    const sheet = file && file.size <= FILE_BYTES_MAX ? sheetIn(await file.text().catch(() => '')) : null
    field('file').value = ''
    if (!sheet || (sheet.course ?? '') !== this.work.course) {
      byId('kept').textContent = byId('load').dataset.wrong ?? ''
      return
    }
    this.#sheet = sheet
    this.work.refresh()
    const { missing, changed } = differences(this.work.all, sheet)
    if (this.work.isEmpty) {
      this.#takeFile()
    } else if (sheet.name && sheet.name === this.#name && missing + changed === 0) {
      this.work.add(sheet)
      this.work.markSaved(sheet.name)
    } else {
      this.#ask('choosing')
    }
  }

  #takeFile () {
    this.work.replace(this.#sheet, this.#sheet.name)
    this.work.markSaved(this.work.student.name)
  }

  #save () {
    this.work.refresh()
    const name = field('student').value.trim()
    field('student').value = name
    if (!field('student').reportValidity()) return
    const sheet = { name, course: this.work.course || undefined, date: localDate(), ...this.work.all }
    const link = document.createElement('a')
    link.href = URL.createObjectURL(new Blob([JSON.stringify(sheet, null, 2)], { type: 'application/json' }))
    link.download = `${['answers', ...name.match(/[\p{L}\p{M}\p{N}]+/gu) ?? []].join('-')}.json`
    link.click()
    this.work.markSaved(name)
  }
}

/**
 * @param {string} id of an element with a translated text in `data-text`
 * @param {(string | number)[]} values
 */
function fill (id, ...values) {
  byId(id).textContent = filled(byId(id).dataset.text, ...values)
}

/**
 * @param {string} text
 * @returns {SavedWork | null} null unless it is a file with answers
 */
function sheetIn (text) {
  try {
    const sheet = JSON.parse(text)
    return typeof (sheet.name ?? '') === 'string' && isWork(sheet) ? sheet : null
  } catch {
    return null
  }
}

// Such as 2026-10-05T14:30:00+02:00.
function localDate () {
  const aheadMs = -new Date().getTimezoneOffset() * 60_000
  const zone = (aheadMs < 0 ? '-' : '+') + new Date(Math.abs(aheadMs)).toISOString().slice(11, 16)
  return new Date(Date.now() + aheadMs).toISOString().slice(0, 19) + zone
}
