// Plays, pauses and scrubs a run.
import { all, byId, dataAt, field, isFreeSpace } from './dom.js'
import { speak } from './speech.js'

/**
 * @param {RunShot[]} shots
 * @param {import('./stage.js').Stage} stage
 * @param {import('./captions.js').Captions} captions
 */
export function startRun (shots, stage, captions) {
  const slider = field('time')
  const main = byId('main')
  const marks = all('.marked button')
  const last = shots.length - 1
  let described = -1

  /** @param {number} place */
  function show (place) {
    slider.valueAsNumber = place
    stage.paint(shots[place])
    captions.show(place)
    byId('clock').textContent = shots[place].time
    slider.setAttribute('aria-valuetext', `${shots[place].time} ${byId('said').textContent}`)
    main.textContent = (stage.isPlaying ? main.dataset.pause : main.dataset.play) ?? ''
    const reached = marks.findLast(each => Number(each.dataset.shot) <= place)
    marks.forEach(each => each.setAttribute('aria-current', String(each.dataset.shot === reached?.dataset.shot)))
    let withWords = place
    while (!shots[withWords].inWords) withWords--
    if (withWords !== described) {
      // The slider says the sentence.
      const change = stage.describe(shots[withWords].inWords ?? [])
      speak(stage.isPlaying ? '' : change)
    }
    described = withWords
  }

  /** @param {number} place */
  function pauseAt (place) {
    stage.stop()
    slider.valueAsNumber = place
    show(slider.valueAsNumber)
  }

  /** @param {number} place where a phase begins */
  function goToPhase (place) {
    if (stage.isPlaying) stage.play(place, last, show)
    else pauseAt(place)
    captions.speak()
  }

  captions.use(shots, goToPhase)
  slider.max = String(last)
  slider.oninput = () => pauseAt(slider.valueAsNumber)
  main.onclick = () => {
    const place = slider.valueAsNumber
    if (stage.isPlaying) pauseAt(place)
    else stage.play(place === last ? 0 : place, last, show)
  }
  byId('speed').onchange = () => { stage.speed = Number(field('speed').value) }
  byId('player').onclick = event => {
    const shot = dataAt(event, 'shot')
    if (shot === undefined) return
    pauseAt(Number(shot))
    scrollTo(0, 0)
  }
  addEventListener('keydown', event => {
    const isTaken = event.ctrlKey || event.metaKey || event.altKey || /** @type {Element} */ (event.target).matches('input, select')
    const place = slider.valueAsNumber
    const phase = event.key === 'ArrowRight' ? captions.next(place) : event.key === 'ArrowLeft' ? captions.previous(place) : undefined
    if (isTaken || phase === undefined) return
    event.preventDefault()
    goToPhase(phase)
  })
  addEventListener('keydown', event => {
    if (!isFreeSpace(event)) return
    event.preventDefault()
    if (!event.repeat) main.click()
  })
  pauseAt(Number(main.dataset.first))
}
