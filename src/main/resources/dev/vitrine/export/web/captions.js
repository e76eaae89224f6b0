// The narrator of a page: the sentence of a frame, its second line, and the row of phases.
import { byId, element, filled, unpack } from './dom.js'
import { speak } from './speech.js'

/**
 * The longest text of a list.
 * @param {string[]} texts
 */
function longestOf (texts) {
  return texts.reduce((longest, each) => each.length > longest.length ? each : longest, '')
}

export class Captions {
  /** @type {Shot[]} */
  #shots = []

  /**
   * The places in the shots at which a phase begins.
   * @type {number[]}
   */
  #starts = []

  /** @type {Caption | undefined} */
  #shown

  static async open () {
    return new Captions((await unpack('captions')).map(line => JSON.parse(line)))
  }

  /** @param {Caption[]} all */
  constructor (all) {
    this.all = all
  }

  /**
   * Keeps room for the longest caption of a movement, so that the stage keeps its size meanwhile.
   * @param {Shot[]} shots none at the end of a movement
   * @param {(place: number) => void} goTo is called at a click on a phase
   */
  use (shots, goTo = () => {}) {
    if (shots === this.#shots) return
    this.#shots = shots
    this.#starts = [...shots.keys()].filter(place => this.isInPhase(place) && !this.#isSamePhase(place - 1, place))
    const used = [...new Set(shots.map(each => this.all[each.caption]))].filter(each => each.text)
    byId('caption').hidden = used.length === 0
    byId('room').replaceChildren(
      Object.assign(element('div', ''), { className: 'phases' }),
      Object.assign(element('p', longestOf(used.map(each => each.text))), { className: 'sentence' }),
      element('p', longestOf(used.map(each => each.more))))
    byId('phases').onclick = event => {
      const index = [...byId('phases').children].findIndex(each => each === event.target)
      const start = this.#starts.find(each => this.#at(each)?.episode === this.#shown?.episode && this.#at(each)?.current === index)
      if (start !== undefined) goTo(start)
    }
    this.show(-1)
  }

  /**
   * @param {number} place
   * @returns {Caption | undefined}
   */
  #at (place) {
    return this.all[this.#shots[place]?.caption]
  }

  /**
   * @param {number} one
   * @param {number} other
   */
  #isSamePhase (one, other) {
    return this.#at(one)?.episode === this.#at(other)?.episode && this.#at(one)?.current === this.#at(other)?.current
  }

  /** @param {number} place */
  isInPhase (place) {
    return (this.#at(place)?.current ?? -1) >= 0
  }

  /**
   * Where the next phase begins; undefined after the last.
   * @param {number} place
   */
  next (place) {
    return this.#starts.find(each => each > place)
  }

  /**
   * Where the phase before begins, or the first phase; undefined before the first.
   * @param {number} place
   */
  previous (place) {
    const begun = this.#starts.filter(each => each <= place)
    return (this.isInPhase(place) ? begun.at(-2) : undefined) ?? begun.at(-1)
  }

  /**
   * The last place of the phase at a place, or else of the next phase; undefined after the last.
   * @param {number} place
   */
  endOfPhase (place) {
    return [...this.#shots.keys()].find(each => each >= place && this.isInPhase(each) && !this.#isSamePhase(each, each + 1))
  }

  /** @param {number} place */
  show (place) {
    const caption = this.#at(place)
    if (caption === this.#shown) return
    this.#shown = caption
    const { text = '', more = '', phases = [], current = -1 } = caption ?? {}
    byId('caption').classList.toggle('speaks', text !== '')
    byId('said').textContent = text
    byId('more').textContent = more
    const row = byId('phases')
    // A button that stays keeps the focus.
    if (row.childElementCount !== phases.length) row.replaceChildren(...phases.map(() => element('button', '')))
    phases.forEach((name, index) => {
      const button = row.children[index]
      button.replaceChildren(String(index + 1), element('span', index <= current ? name : ''))
      button.className = index < current ? 'done' : ''
      button.setAttribute('aria-label', filled(row.dataset.name, index + 1, phases.length, name))
      button.setAttribute('aria-current', index === current ? 'step' : 'false')
    })
  }

  // Lets a screen reader say the shown caption.
  speak () {
    speak(byId('said').textContent, byId('more').textContent)
  }
}
