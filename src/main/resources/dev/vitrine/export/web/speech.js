// What a screen reader says when the page changes.
import { byId, filled } from './dom.js'

// Of what has changed in the picture. The whole description is in "The picture in words".
const CHANGE_WORDS_MAX = 40

/** @param {string} text */
function countWords (text) {
  return text.split(/\s+/).filter(Boolean).length
}

/**
 * @param {string} line of a description, such as "Broker 3: killed; disk full."
 * @returns {[string, string[]]} its thing and its parts
 */
function partsOf (line) {
  const end = line.indexOf(': ')
  return [line.slice(0, end), line.slice(end + 2).replace(/\.$/, '').split('; ')]
}

/**
 * One sentence for each thing that has new parts. Things that were there before come first, because their change is what the step did.
 * @param {string[]} before
 * @param {string[]} now
 */
function changes (before, now) {
  const known = new Map(before.map(partsOf))
  // The first line only counts the brokers.
  const changed = now.slice(1).map(partsOf).flatMap(([thing, parts]) => {
    const fresh = parts.filter(part => !known.get(thing)?.includes(part) && !part.includes(byId('changed').dataset.same ?? ''))
    return fresh.length === 0 ? [] : [{ text: `${thing}: ${fresh.join('; ')}.`, isNew: !known.has(thing) }]
  })
  // A short change, such as "Broker 3: killed", says more than a list of records or counters.
  return changed.sort((a, b) => Number(a.isNew) - Number(b.isNew) || countWords(a.text) - countWords(b.text)).map(each => each.text)
}

/**
 * What has changed in the picture, in as many whole sentences as fit.
 * @param {string[]} before the lines of the description
 * @param {string[]} now
 */
export function changeInWords (before, now) {
  let said = ''
  for (const each of before.length === 0 ? [] : changes(before, now)) {
    const more = `${said} ${each}`.trim()
    if (countWords(filled(byId('changed').dataset.new, more)) <= CHANGE_WORDS_MAX) said = more
  }
  return said && filled(byId('changed').dataset.new, said)
}

/**
 * Says some texts once. They are plain, because Orca leaves out the buttons in a text that changes. Each ends with a
 * full stop, for a pause.
 * @param {string[]} texts
 */
export function speak (...texts) {
  byId('changed').textContent = texts.filter(Boolean).map(text => /[\p{L}\d]$/u.test(text) ? `${text}.` : text).join(' ')
}
