// Lets a lesson play by itself, until the next input.
import { byId, stored } from './dom.js'

// As in the window: about 170 words a minute, the time to look at the stage, and the time to think about a question.
const WORD_MS = 350
const LOOK_MS = 2000
const THINK_MS = 4000

// Set for a moment, between the last page of one lesson and the next one.
const GOES_ON_KEY = 'vitrine-auto'

export class Auto {
  #isOn = false
  #timer = 0

  /** @param {() => void} goOn */
  constructor (goOn) {
    this.goOn = goOn
  }

  get isOn () {
    return this.#isOn
  }

  start () {
    byId('auto').onclick = () => this.#turn(!this.#isOn)
    for (const type of ['keydown', 'pointerdown', 'wheel']) {
      addEventListener(type, event => {
        const isForSwitch = event.target === byId('auto') && (!(event instanceof KeyboardEvent) || [' ', 'Enter'].includes(event.key))
        if (!isForSwitch) this.#turn(false)
      }, { capture: true, passive: true })
    }
    const goesOn = stored('sessionStorage', GOES_ON_KEY) === 'on'
    stored('sessionStorage', GOES_ON_KEY, '')
    this.#turn(goesOn)
  }

  // The page shows something new.
  read () {
    clearTimeout(this.#timer)
    if (!this.#isOn) return
    const words = byId('strip').innerText.split(/\s+/).length
    const asks = !byId('typing').hidden || byId('choices').childElementCount > 0
    this.#timer = window.setTimeout(this.goOn, LOOK_MS + words * WORD_MS + (asks ? THINK_MS : 0))
  }

  // The stage moves, and the text comes after it.
  wait () {
    clearTimeout(this.#timer)
  }

  // The last page has been read.
  end () {
    const next = document.getElementById('next')
    this.#turn(false)
    if (next) stored('sessionStorage', GOES_ON_KEY, 'on')
    next?.click()
  }

  /** @param {boolean} isOn */
  #turn (isOn) {
    this.#isOn = isOn
    byId('auto').setAttribute('aria-pressed', String(isOn))
    this.read()
  }
}
