// Paints frames, and plays them one after the other.
import { all, byId, element, unpack } from './dom.js'
import { fold, placeOf, sizeOf } from './fold.js'
import { openShapes } from './shapes.js'
import { changeInWords } from './speech.js'

const SVG = 'http://www.w3.org/2000/svg'
const FRAME_MS = 40

// A shape that reaches further out of a fold is a frame or a wire. The fold draws it, so that it stays whole.
const REACH = 6

// A shape that begins this near the end of a fold is the wire of the next row.
const LANE = 10

// A hidden tab gets no frames. It then goes on where it was.
const JUMP_MS_MAX = 500

// The smallest letters of a drawing have 11 pixels, and on the screen at least 12.
const SCALE_MIN = 12 / 11
const SCALE_MAX = 1.5

// A phase may be this much smaller, if then none of its parts has to be folded.
const PHASE_SHARE_MIN = 0.85

// On a higher screen the drawing is larger.
const SCREEN_HEIGHT = 640

// Of a picture whose text names nothing, in pixels of the screen.
const HEIGHT_MIN = 90

// The wide drawing of PageFormat.java has room here, with its text below it.
export const wideScreen = matchMedia('(min-width: 1260px) and (min-height: 560px)')

export const reducedMotion = matchMedia('(prefers-reduced-motion: reduce)')

export class Stage {
  speed = 1
  #request = 0
  #width = 0
  #height = 0

  // Whether the bands are those of a phase.
  #isPhase = false

  // Whether the student has asked for what is folded.
  #isWhole = false

  /**
   * Null for a drawing that is never folded, and that a narrow screen can move sideways.
   * @type {Band[] | null}
   */
  #bands = null

  /**
   * The strips on the screen, each with its shapes by their numbers.
   * @type {{ node: Element, from: number, to: number, isFolded: boolean, painted: Map<number, Element> }[]}
   */
  #strips = []

  /**
   * The numbers of the shapes of the shown frame.
   * @type {number[]}
   */
  #numbers = []

  /** @type {Map<number, Svg>} */
  #parsed = new Map()

  static async open () {
    return new Stage(await openShapes(), await unpack('frames'))
  }

  /**
   * @param {(number: number) => Svg} shapes
   * @param {string[]} frames JSON
   */
  constructor (shapes, frames) {
    this.shapes = shapes
    this.frames = frames
    new ResizeObserver(() => requestAnimationFrame(() => this.#arrange())).observe(byId('scroller'))
    byId('strips').onclick = event => {
      if (!(event.target instanceof HTMLButtonElement)) return
      this.#isWhole = true
      this.#arrange()
      byId('scroller').focus({ preventScroll: true })
    }
  }

  /**
   * Shows a picture at rest. A movement that follows keeps its strips, up to its first phase.
   * @param {Picture} picture
   */
  show (picture) {
    if (picture.bands !== this.#bands) this.#isWhole = false
    this.#bands = picture.bands
    this.#isPhase = false
    byId('spots').innerHTML = picture.spots
    byId('spots').hidden = false
    this.#strips = []
    this.paint(picture)
    this.#arrange()
  }

  /**
   * Shows a frame of a lesson's movement. Each phase has strips of its own.
   * @param {Shot[]} shots
   * @param {number} place
   */
  move (shots, place) {
    const bands = shots.findLast((each, index) => index <= place && each.bands)?.bands ?? this.#bands
    byId('spots').hidden = true
    this.paint(shots[place])
    if (bands === this.#bands) return
    this.#bands = bands
    this.#isPhase = true
    this.#arrange()
  }

  // Cuts the drawing into strips that fit its room, and puts the spots on them.
  #arrange () {
    const scroller = byId('scroller')
    if (this.#width === 0 || scroller.clientWidth === 0) return
    const wanted = Math.min(SCALE_MAX, Math.max(SCALE_MIN, innerHeight / SCREEN_HEIGHT), scroller.clientWidth / this.#width)
    const whole = (this.#bands ?? [{ from: 0, to: this.#height }]).map(band => ({ ...band, rank: 0 }))
    const bands = this.#bands && !this.#isWhole ? this.#bands : whole
    const fitting = (scroller.clientHeight - 1) / sizeOf(fold(whole, this.#height, 0))
    const shrinks = this.#isPhase && fitting < wanted && fitting >= wanted * PHASE_SHARE_MIN
    const scale = shrinks ? fitting : this.#bands ? wanted : Math.max(SCALE_MIN, wanted)
    scroller.style.setProperty('--needed', `${Math.max(HEIGHT_MIN, Math.ceil(sizeOf(fold(bands, this.#height, 0)) * scale))}px`)
    const strips = fold(bands, this.#height, scroller.clientHeight / scale)
    /** @param {number} y */
    const top = y => Math.round(placeOf(strips, y) * scale)
    const stage = byId('stage')
    stage.style.cssText = `width:${this.#width * scale}px;height:${top(this.#height)}px`
    if (top(this.#height) > scroller.clientHeight) stage.style.marginTop = '0'
    stage.dataset.scale = String(scale)

    /** @param {Strip} strip */
    const isShortened = strip => strip.isFolded || Math.abs(strip.to - strip.from - strip.size) > 0.01
    // Strips of full height need no cut between them.
    const cuts = strips.filter((strip, i) => i === 0 || isShortened(strip) || isShortened(strips[i - 1]))
    this.#strips = []
    byId('strips').replaceChildren(...cuts.map((strip, i) => {
      const to = cuts[i + 1]?.from ?? this.#height
      const node = document.createElementNS(SVG, 'svg')
      node.style.height = `${top(to) - top(strip.from)}px`
      node.setAttribute('viewBox', `0 ${strip.from} ${this.#width} ${to - strip.from}`)
      node.setAttribute('preserveAspectRatio', 'none')
      node.setAttribute('aria-hidden', 'true')
      this.#strips.push({ node, from: strip.from, to, isFolded: strip.isFolded, painted: new Map() })
      if (!strip.isFolded) return node
      const button = element('button', '')
      button.title = stage.dataset.folded ?? ''
      button.append(node)
      return button
    }))
    this.#fill()
    for (const spot of all('#spots > *')) {
      const [left, from, right, to] = (spot.dataset.box ?? '').split(' ').map(Number)
      const [x, end] = [Math.max(0, left), Math.min(this.#width, right)]
      Object.assign(spot.style, { left: `${x * scale}px`, width: `${(end - x) * scale}px`, top: `${top(from)}px`, height: `${top(to) - top(from)}px` })
      spot.hidden = strips.some(strip => strip.isFolded && strip.from <= from + 2 && to - 2 <= strip.to)
    }
  }

  /** @param {{ frame: number }} shot */
  paint (shot) {
    /** @type {Frame} */
    const frame = JSON.parse(this.frames[shot.frame])
    if (!this.#bands ? frame.height !== this.#height : !byId('spots').hidden) {
      this.#width = frame.width
      this.#height = frame.height
      if (!this.#bands) this.#arrange()
    }
    let number = 0
    this.#numbers = frame.shapes.map(difference => (number += difference))
    this.#fill()
  }

  // Shapes that stay are not touched, so the browser paints little.
  #fill () {
    const folds = this.#strips.filter(strip => strip.isFolded)
    for (const strip of this.#strips) {
      const before = strip.painted
      strip.painted = new Map()
      const wanted = this.#numbers.filter(number => {
        const [from, to] = this.#svg(number).height
        // A folded shape must not leave its edge in the next strip.
        const home = strip.isFolded ? strip : folds.find(each => each.from < (from + to) / 2 && (from + to) / 2 < each.to)
        return from < strip.to && to > strip.from && (!home || from < home.from - REACH || to > home.to + REACH || from > home.to - LANE)
      }).map(number => {
        const node = before.get(number) ?? Object.assign(document.createElementNS(SVG, 'g'), { innerHTML: this.#svg(number).markup })
        before.delete(number)
        strip.painted.set(number, node)
        return node
      })
      const staying = new Set(wanted)
      Array.from(strip.node.children).filter(node => !staying.has(node)).forEach(node => node.remove())
      let next = strip.node.firstElementChild
      for (const node of wanted) {
        if (node === next) next = next.nextElementSibling
        else strip.node.insertBefore(node, next)
      }
    }
  }

  /**
   * @param {number} number
   * @returns {Svg}
   */
  #svg (number) {
    const svg = this.#parsed.get(number) ?? this.shapes(number)
    this.#parsed.set(number, svg)
    return svg
  }

  /**
   * Gives screen readers the picture.
   * @param {string[]} lines each begins with its thing and a colon
   * @returns {string} what has changed, in a few words
   */
  describe (lines) {
    const before = all('#described li').map(each => each.textContent)
    all('#described, #in-words').forEach(list => list.replaceChildren(...lines.map(line => element('li', line))))
    return changeInWords(before, lines)
  }

  get isPlaying () {
    return this.#request !== 0
  }

  /**
   * Shows each place up to the end.
   * @param {number} from
   * @param {number} end
   * @param {(place: number) => void} show
   */
  play (from, end, show) {
    this.stop()
    let place = from
    let shown = -1
    let lastMs = performance.now()
    /** @param {number} nowMs */
    const advance = nowMs => {
      place = Math.min(end, place + this.speed * Math.min(JUMP_MS_MAX, Math.max(0, nowMs - lastMs)) / FRAME_MS)
      lastMs = nowMs
      this.#request = place < end ? requestAnimationFrame(advance) : 0
      if (Math.floor(place) !== shown) {
        shown = Math.floor(place)
        show(shown)
      }
    }
    advance(lastMs)
  }

  stop () {
    cancelAnimationFrame(this.#request)
    this.#request = 0
  }
}
