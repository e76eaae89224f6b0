// Writes the hand-outs of lessons and opens each in Chromium, on a phone and on paper. Beside each
// hand-out it leaves a screenshot and a PDF to look at. Exits with code 1 if one has a defect.
//
//   node src/test/js/handouts.mjs [--language de] [--at-once 3] [--folder DIR] [LESSON...]
//
// Without a lesson it takes all lessons of the course. With --written it opens the hand-outs that
// are in the folder already. Needs target/vitrine, and chromium and pdftotext on the PATH.

import { execFile } from 'node:child_process'
import { existsSync, mkdirSync, readFileSync } from 'node:fs'
import { basename, join, resolve } from 'node:path'
import { fileURLToPath } from 'node:url'
import { parseArgs, promisify } from 'node:util'
import { launch, onPath, refuse } from './browser.mjs'
import { inspect } from './handout-checks.mjs'

const root = fileURLToPath(new URL('../../..', import.meta.url))
const vitrine = join(root, 'target/vitrine/bin/vitrine')

const { values: options, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    language: { type: 'string', default: 'en' },
    'at-once': { type: 'string', default: '3' },
    folder: { type: 'string' },
    written: { type: 'boolean', default: false }
  }
})
const folder = resolve(options.folder ?? join(root, 'target/handouts', options.language))

function json (name) {
  return JSON.parse(readFileSync(join(root, 'scenarios', `${name}.json`), 'utf8'))
}

// The hand-out of a diagnosis has the layout of a challenge, and is not checked here.
function lessonsOfTheCourse () {
  return json('course').parts.flatMap(part => part.lessons).filter(id => !json(id).diagnosis)
}

async function write (lesson, file) {
  const { stderr } = await promisify(execFile)(vitrine, ['handout', lesson, '--language', options.language, '-o', file])
  // A fact of the lesson did not hold, so an answer may be wrong.
  return stderr.trim() ? [`vitrine handout says: ${stderr.trim()}`] : []
}

async function passes (browser, lesson) {
  const file = join(folder, `${basename(lesson, '.json')}.html`)
  const defects = []
  let summary = ''
  try {
    defects.push(...options.written ? [] : await write(lesson, file))
    const found = await inspect(browser, file)
    defects.push(...found.defects)
    summary = `questions ${found.questions}, pictures ${found.pictures}, pages ${found.pages}`
  } catch (error) {
    defects.push(error.message.trim())
  }
  console.log([`${defects.length ? 'FAILED' : 'ok    '} ${lesson.padEnd(24)} ${summary}`, ...defects].join('\n       '))
  return defects.length === 0
}

const atOnce = Number(options['at-once'])
if (!Number.isInteger(atOnce) || atOnce < 1) {
  refuse('--at-once needs a whole number from 1.')
}
if (!options.written && !existsSync(vitrine)) {
  refuse('There is no target/vitrine: build it with mvn -q package -DskipTests.')
}
onPath('pdftotext')
mkdirSync(folder, { recursive: true })

const lessons = positionals.length ? positionals : lessonsOfTheCourse()
const waiting = [...lessons]
let good = 0
const browser = await launch()
try {
  // A lesson mostly waits, so several play at once.
  await Promise.all(Array.from({ length: atOnce }, async () => {
    while (waiting.length) {
      if (await passes(browser, waiting.shift())) {
        good++
      }
    }
  }))
} finally {
  await browser.close()
}
console.log(`${good} of ${lessons.length} hand-outs have no defect. They are in ${folder}`)
process.exitCode = good === lessons.length ? 0 : 1
