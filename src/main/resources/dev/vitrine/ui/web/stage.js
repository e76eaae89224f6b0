// Paints frames, and plays them one after the other.
import { all, byId, element, field, unpack } from './dom.js'

const FRAME_MS = 40

// A hidden tab gets no frames. It then goes on where it was.
const JUMP_MS_MAX = 500

export const reducedMotion = matchMedia('(prefers-reduced-motion: reduce)')

export class Stage {
  speed = 1
  #request = 0

  /** @type {Map<number, Element>} */
  #painted = new Map()

  static async open () {
    return new Stage(await unpack('shapes'), await unpack('frames'))
  }

  /**
   * @param {string[]} shapes JSON, like the frames
   * @param {string[]} frames
   */
  constructor (shapes, frames) {
    this.shapes = shapes
    this.frames = frames
    byId('scroller').onscroll = () => this.#showSeenPart()
    new ResizeObserver(() => this.#showSeenPart()).observe(byId('scroller'))
    byId('overview').onclick = event => this.#centre((event.clientX - byId('overview').offsetLeft) / byId('overview').clientWidth)
  }

  /** @param {Shot} shot */
  paint (shot) {
    /** @type {Frame} */
    const frame = JSON.parse(this.frames[shot.frame])
    byId('pictures').style.cssText = `--width:${frame.width};--height:${frame.height}`
    all('svg').forEach(svg => svg.setAttribute('viewBox', `0 0 ${frame.width} ${frame.height}`))
    byId('news').textContent = shot.news

    // Shapes that stay are not touched, so the browser paints little.
    const before = this.#painted
    this.#painted = new Map()
    let number = 0
    const wanted = frame.shapes.map(difference => {
      number += difference
      const node = before.get(number) ?? this.#make(number)
      before.delete(number)
      this.#painted.set(number, node)
      return node
    })
    const drawn = byId('drawn')
    const staying = new Set(wanted)
    Array.from(drawn.children).filter(node => !staying.has(node)).forEach(node => node.remove())
    let next = drawn.firstElementChild
    for (const node of wanted) {
      if (node === next) next = next.nextElementSibling
      else drawn.insertBefore(node, next)
    }
  }

  /** @param {number} number */
  #make (number) {
    const node = document.createElementNS('http://www.w3.org/2000/svg', 'g')
    node.innerHTML = JSON.parse(this.shapes[number])
    return node
  }

  /** @param {string[]} lines */
  describe (lines) {
    byId('in-words').replaceChildren(...lines.map(line => element('li', line)))
  }

  get isPlaying () {
    return this.#request !== 0
  }

  /**
   * Moves the slider to its end.
   * @param {number} from
   * @param {(place: number) => void} show
   */
  play (from, show) {
    this.stop()
    const slider = field('time')
    const end = Number(slider.max)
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
        slider.valueAsNumber = shown
        show(shown)
      }
    }
    advance(lastMs)
  }

  stop () {
    cancelAnimationFrame(this.#request)
    this.#request = 0
  }

  /**
   * Moves a stage that is wider than the screen to the first of these spots, and to as many others as fit.
   * @param {HTMLElement[]} spots
   */
  reveal (spots) {
    if (spots.length === 0) return
    let left = spots[0].offsetLeft
    let right = left + Math.min(spots[0].offsetWidth, byId('scroller').clientWidth)
    for (const spot of spots) {
      const from = Math.min(left, spot.offsetLeft)
      const to = Math.max(right, spot.offsetLeft + spot.offsetWidth)
      if (to - from <= byId('scroller').clientWidth) [left, right] = [from, to]
    }
    this.#centre((left + right) / 2 / byId('stage').clientWidth)
  }

  /** @param {number} share of the stage's width */
  #centre (share) {
    const scroller = byId('scroller')
    scroller.scrollLeft = share * scroller.scrollWidth - scroller.clientWidth / 2
  }

  #showSeenPart () {
    const { scrollLeft, scrollWidth, clientWidth } = byId('scroller')
    byId('seen').style.cssText = `left:${100 * scrollLeft / scrollWidth}%;width:${100 * clientWidth / scrollWidth}%`
  }
}
