// Starts the player. Until then, and in a browser that cannot run it, the page is a hand-out.
import { Captions } from './captions.js'
import { startFront } from './course.js'
import { byId, stored, unpack } from './dom.js'
import { Lesson } from './lesson.js'
import { startRun } from './run.js'
import { Saving } from './saving.js'
import { startSearch } from './search.js'
import { Stage } from './stage.js'
import { Work } from './work.js'

const page = document.documentElement
const darkScheme = matchMedia('(prefers-color-scheme: dark)')
const THEME_KEY = 'vitrine-theme'

/** @param {boolean} isDark */
function setDark (isDark) {
  page.classList.toggle('dark', isDark)
  byId('dark').setAttribute('aria-pressed', String(isDark))
}

function followTheme () {
  const chosen = stored('localStorage', THEME_KEY)
  setDark(chosen ? chosen === 'dark' : darkScheme.matches)
}

/** Safari reports Ctrl-click as a request for the menu, and then also as a click. */
function dropMenuClicks () {
  let askedForMenu = false
  addEventListener('pointerdown', () => { askedForMenu = false }, true)
  addEventListener('contextmenu', () => { askedForMenu = true }, true)
  addEventListener('click', event => {
    if (!askedForMenu || !event.ctrlKey) return
    askedForMenu = false
    event.preventDefault()
    event.stopPropagation()
  }, true)
}

dropMenuClicks()
followTheme()
darkScheme.onchange = followTheme
addEventListener('pageshow', event => { if (event.persisted) followTheme() })
byId('dark').onclick = () => {
  setDark(!page.classList.contains('dark'))
  stored('localStorage', THEME_KEY, page.classList.contains('dark') ? 'dark' : 'light')
}

const saving = document.getElementById('saving') && new Saving(new Work(byId('saving').dataset.course ?? ''))
const stage = document.getElementById('stage') && await Stage.open()
const captions = stage && await Captions.open()
const data = stage ? (await unpack(saving ? 'lesson' : 'run')).map(line => JSON.parse(line)) : []
const searched = document.getElementById('course') && await unpack('searched')
page.classList.add('playing')
byId('no-script').remove()
saving?.start()
if (searched) {
  startSearch(JSON.parse(searched[0]))
  if (stage && captions) startFront(data[0], stage, captions)
} else if (stage && captions && saving) new Lesson(data[0], stage, captions, saving).start()
else if (stage && captions) startRun(data, stage, captions)
