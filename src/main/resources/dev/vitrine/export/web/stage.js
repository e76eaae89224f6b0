// Paints frames, and plays them one after the other.
import { all, byId, element, unpack } from './dom.js'
import { placeOf, positionFor, shorten, sizeOf } from './gaps.js'
import { openShapes } from './shapes.js'
import { changeInWords } from './speech.js'

const SVG = 'http://www.w3.org/2000/svg'
const FRAME_MS = 40

// A hidden tab gets no frames. It then goes on where it was.
const JUMP_MS_MAX = 500

// The smallest letters of a drawing have 11 pixels, and on the screen at least 12.
const SCALE_MIN = 12 / 11
const SCALE_MAX = 1.5

// A phase may be this much smaller, if then it needs no scrolling.
const PHASE_SHARE_MIN = 0.85

// On a higher screen the drawing is larger.
const SCREEN_HEIGHT = 640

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

  /**
   * Null for a drawing whose gaps keep their height, and that a narrow screen can move sideways.
   * @type {Band[] | null}
   */
  #bands = null

  /**
   * The bands of the last picture at rest, and the first shot of the part that moves now.
   * @type {Band[]}
   */
  #atRest = []

  /** @type {Shot | undefined} */
  #part

  /**
   * What must be in view, the most important first.
   * @type {Band[]}
   */
  #focus = []

  /**
   * The strips on the screen, each with its shapes by their numbers.
   * @type {{ node: Element, from: number, to: number, painted: Map<number, Element> }[]}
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
    byId('scroller').onscroll = () => this.#markEdges()
  }

  /**
   * Shows a picture at rest.
   * @param {Picture} picture
   * @param {Shot[]} shots the movement that leads to it
   */
  show (picture, shots) {
    this.#bands = this.#atRest = picture.bands
    this.#focus = [...picture.focus, ...shots.toReversed().flatMap(each => each.focus ?? [])]
    this.#part = undefined
    this.#isPhase = false
    byId('spots').innerHTML = picture.spots
    byId('spots').hidden = false
    this.#strips = []
    this.paint(picture)
    this.#arrange()
  }

  /**
   * Shows a frame of a lesson's movement. Each part of it has strips of its own.
   * @param {Shot[]} shots
   * @param {number} place
   */
  move (shots, place) {
    const part = shots.findLast((each, index) => index <= place && each.bands)
    byId('spots').hidden = true
    this.paint(shots[place])
    if (!part?.bands || part === this.#part) return
    this.#part = part
    this.#isPhase = part !== shots[0]
    this.#bands = this.#isPhase ? part.bands : [...this.#atRest, ...part.bands]
    this.#focus = part.focus ?? []
    this.#height = Math.max(this.#height, ...part.bands.map(band => band.to))
    this.#arrange()
  }

  /**
   * Scrolls to the things that a phrase names.
   * @param {string | undefined} phrase
   */
  reveal (phrase) {
    const rings = all(`#spots [data-phrase="${phrase}"]`)
    this.#scroll(rings.map(ring => ({ from: ring.offsetTop, to: ring.offsetTop + ring.offsetHeight })))
  }

  /** @param {Band[]} wanted in pixels of the screen */
  #scroll (wanted) {
    const scroller = byId('scroller')
    if (wanted.length > 0) {
      scroller.scroll({ top: positionFor(wanted, scroller.clientHeight, scroller.scrollTop), behavior: reducedMotion.matches ? 'instant' : 'smooth' })
    }
    this.#markEdges()
  }

  // A shadow at an edge says that the picture goes on there.
  #markEdges () {
    const { scrollTop, scrollHeight, clientHeight } = byId('scroller')
    byId('pictures').classList.toggle('more-above', scrollTop > 1)
    byId('pictures').classList.toggle('more-below', scrollTop + clientHeight < scrollHeight - 1)
  }

  // Cuts the drawing into strips that fit its room, and puts the spots on them.
  #arrange () {
    const scroller = byId('scroller')
    if (this.#width === 0 || scroller.clientWidth === 0) return
    const wanted = Math.min(SCALE_MAX, Math.max(SCALE_MIN, innerHeight / SCREEN_HEIGHT), scroller.clientWidth / this.#width)
    const bands = this.#bands ?? [{ from: 0, to: this.#height }]
    const least = sizeOf(shorten(bands, this.#height, 0))
    const fitting = (scroller.clientHeight - 1) / least
    const shrinks = this.#isPhase && fitting < wanted && fitting >= wanted * PHASE_SHARE_MIN
    const scale = shrinks ? fitting : this.#bands ? wanted : Math.max(SCALE_MIN, wanted)
    scroller.style.setProperty('--whole', `${Math.ceil(least * scale)}px`)
    const strips = shorten(bands, this.#height, (scroller.clientHeight - 1) / scale)
    /** @param {number} y */
    const top = y => Math.round(placeOf(strips, y) * scale)
    const stage = byId('stage')
    stage.style.cssText = `width:${this.#width * scale}px;height:${top(this.#height)}px`
    if (top(this.#height) > scroller.clientHeight) stage.style.marginTop = '0'
    stage.dataset.scale = String(scale)

    /** @param {Strip} strip */
    const isShortened = strip => Math.abs(strip.to - strip.from - strip.size) > 0.01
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
      this.#strips.push({ node, from: strip.from, to, painted: new Map() })
      return node
    }))
    this.#fill()
    for (const spot of all('#spots > *')) {
      const [left, from, right, to] = (spot.dataset.box ?? '').split(' ').map(Number)
      const [x, end] = [Math.max(0, left), Math.min(this.#width, right)]
      Object.assign(spot.style, { left: `${x * scale}px`, width: `${(end - x) * scale}px`, top: `${top(from)}px`, height: `${top(to) - top(from)}px` })
    }
    this.#scroll(this.#focus.map(({ from, to }) => ({ from: top(from), to: top(to) })))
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
    for (const strip of this.#strips) {
      const before = strip.painted
      strip.painted = new Map()
      const wanted = this.#numbers.filter(number => {
        const [from, to] = this.#svg(number).height
        return from < strip.to && to > strip.from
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
