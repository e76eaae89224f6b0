// The first page of a site: its cluster in motion.
import { all, byId, dataAt } from './dom.js'
import { reducedMotion, wideScreen } from './stage.js'

// What moves by itself ends within five seconds, as WCAG asks.
const FIRST_FRAMES_MAX = 115

/**
 * Plays the first step of a lesson at once, and the turn of the second at a press.
 * @param {LessonData} lesson
 * @param {import('./stage.js').Stage} stage
 * @param {import('./captions.js').Captions} captions
 */
export function startFront (lesson, stage, captions) {
  const [first, second] = lesson.moments.filter(each => each.isResult)
  let shown = lesson.moments[lesson.moments.indexOf(second) - 1]

  function rest () {
    const { wide, narrow } = shown.views['']
    const picture = wideScreen.matches ? wide : narrow
    stage.stop()
    captions.use([])
    byId('screen').className = wideScreen.matches ? 'wide' : 'narrow'
    if (picture) stage.show(picture, [])
  }

  /**
   * @param {Moment} moment
   * @param {() => void} then
   */
  function play (moment, then) {
    const shots = reducedMotion.matches ? [] : wideScreen.matches ? moment.shots : moment.narrowShots
    rest()
    stage.speed = moment === first ? Math.max(1, shots.length / FIRST_FRAMES_MAX) : 1
    /** @param {number} from */
    const playFrom = from => stage.play(from, shots.length, place => {
      captions.show(place)
      if (place < shots.length) stage.move(shots, place)
      else then()
    })
    // The first step is too fast for its sentences.
    if (moment === second) captions.use(shots, playFrom)
    playFrom(0)
  }

  function press () {
    shown = second
    play(second, () => {
      const result = Object.assign(document.createElement('div'), { innerHTML: second.views[''].text })
      // Without the verdict, because this page has asked no question.
      all('#text .sentence')[0].textContent = result.querySelector('.sentence')?.textContent ?? ''
      all('#text .task')[0].hidden = byId('main').hidden = true
      all('#next').forEach(next => {
        next.hidden = false
        next.focus({ preventScroll: true })
      })
      rest()
    })
  }

  byId('main').onclick = press
  byId('spots').onclick = event => { if (dataAt(event, 'turn') !== undefined) press() }
  wideScreen.onchange = rest
  play(first, rest)
}
