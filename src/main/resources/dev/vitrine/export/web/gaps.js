// Fits a drawing into a low screen: shortens its empty gaps, and chooses where to scroll.
// Bands.java says which parts of a drawing have content, and Focus.java which must be in view.

// A gap between two bands keeps this share of its height, within these limits.
const GAP_SHARE = 0.25
const GAP_MIN = 2
const GAP_MAX = 12

// The space between a wanted part and the edge of the view, in pixels of the screen.
const MARGIN = 6

/** @param {Strip[]} strips */
export function sizeOf (strips) {
  return strips.reduce((sum, strip) => sum + strip.size, 0)
}

/**
 * The strips of a drawing, with gaps that are as short as a room needs. They may still be higher than the room.
 * @param {Band[]} bands in any order; they may overlap
 * @param {number} height of the drawing
 * @param {number} room
 */
export function shorten (bands, height, room) {
  /** @type {Strip[]} */
  const strips = []
  let at = 0
  /** @param {number} to */
  const addGap = to => {
    const gap = to - at
    if (gap > 0) strips.push({ from: at, to, size: Math.min(gap, Math.max(GAP_MIN, Math.min(GAP_MAX, gap * GAP_SHARE))) })
  }
  for (const band of bands.toSorted((a, b) => a.from - b.from)) {
    addGap(band.from)
    const from = Math.max(at, band.from)
    if (band.to > from) strips.push({ from, to: band.to, size: band.to - from })
    at = Math.max(at, band.to)
  }
  addGap(height)
  const lacking = Math.max(at, height) - sizeOf(strips)
  const share = lacking > 0 ? Math.max(0, Math.min(1, (room - sizeOf(strips)) / lacking)) : 0
  return strips.map(strip => ({ ...strip, size: strip.size + (strip.to - strip.from - strip.size) * share }))
}

/**
 * Where a height of the drawing is among the strips.
 * @param {Strip[]} strips
 * @param {number} y
 */
export function placeOf (strips, y) {
  return strips.reduce((sum, { from, to, size }) => sum + size * Math.max(0, Math.min(1, (y - from) / (to - from))), 0)
}

/**
 * The scroll position nearest to the present one that shows the first wanted part, and each other one that still fits.
 * @param {Band[]} wanted in pixels of the screen, the most important first
 * @param {number} room the height of the view
 * @param {number} present
 */
export function positionFor (wanted, room, present) {
  let [first, last] = [-Infinity, Infinity]
  for (const { from, to } of wanted) {
    const [low, high] = [Math.max(first, Math.min(from, to - room)), Math.min(last, from)]
    if (low <= high) [first, last] = [low, high]
  }
  const margin = Math.min(MARGIN, (last - first) / 2)
  return Math.max(first + margin, Math.min(last - margin, present))
}
