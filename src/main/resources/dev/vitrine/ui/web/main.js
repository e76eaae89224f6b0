// Starts the player. Until then, and in a browser that cannot run it, the page is a hand-out.
import { byId, unpack } from './dom.js'
import { Lesson } from './lesson.js'
import { startRun } from './run.js'
import { Stage } from './stage.js'
import { Work } from './work.js'

const page = document.documentElement
const darkScheme = matchMedia('(prefers-color-scheme: dark)')

/** @param {boolean} isDark */
function setDark (isDark) {
  page.classList.toggle('dark', isDark)
  byId('dark').setAttribute('aria-pressed', String(isDark))
}

setDark(darkScheme.matches)
darkScheme.onchange = () => setDark(darkScheme.matches)
byId('dark').onclick = () => setDark(!page.classList.contains('dark'))

const work = document.getElementById('saving') && new Work()
const stage = document.getElementById('stage') && await Stage.open()
const data = stage ? (await unpack(work ? 'lesson' : 'run')).map(line => JSON.parse(line)) : []
page.classList.add('playing')
if (stage && work) new Lesson(data[0], stage, work).start()
else if (stage) startRun(data, stage)
