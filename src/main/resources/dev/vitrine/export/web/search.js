// The search on the first page of a site. It finds what the window finds: SearchWords.java and SearchIndex.java explain
// the method and its numbers, and PageSearchTest compares the results.
import { all, byId, field } from './dom.js'

const MEANT = 0.7
const RELATED = 0.4
const SAME_FORM = 0.5
const LETTERS_MIN = 5
const FAMILY_SHARE = 0.6
const REPEATED = 0.6
const SCORE_SHARE_MIN = 0.3
const QUERY_WORDS_MAX = 20
const QUESTIONS_MAX = 3

/** @typedef {Map<string, Map<string, { best: number, sum: number }>>} Mentions by word, then by thing */
/** @typedef {Map<string, number>} Weights by thing */

/** @param {SearchData} data */
export function startSearch (data) {
  const lists = all('#course :is(.cards, #questions)').map(list => ({ list, items: /** @type {HTMLElement[]} */ ([...list.children]) }))
  const items = new Map(lists.flatMap(each => each.items).map(item => [item.dataset.found, item]))
  /** @type {Index[] | undefined} */
  let indexes
  byId('search').oninput = () => {
    const typed = field('search').value.trim()
    const isSearching = typed !== ''
    lists.forEach(({ list, items }) => list.replaceChildren(...isSearching ? [] : items))
    if (isSearching) {
      indexes ??= [data.lessons, data.questions].map(texts => new Index(texts, new Set(data.fillers)))
      const subject = subjectOf(typed, data.errors)
      const [lessons, questions] = indexes.map(index => index.find(subject).flatMap(key => items.get(key) ?? []))
      byId('found').replaceChildren(...lessons)
      all('#questions')[0]?.replaceChildren(...questions.slice(0, QUESTIONS_MAX))
    }
    all('#course section').forEach(part => { part.hidden = !part.querySelector('li') })
    byId('nothing').hidden = !isSearching || all('#course section:not([hidden])').length > 0
  }
}

/**
 * For a pasted error message, the name of the term that explains it.
 * @param {string} typed
 * @param {SearchData['errors']} errors
 */
function subjectOf (typed, errors) {
  /** @param {string} text */
  const letters = text => text.replace(/\P{L}/gu, '').toLowerCase()
  const found = errors.filter(each => letters(each.message) && letters(typed).includes(letters(each.message)))
  return found.sort((a, b) => letters(b.message).length - letters(a.message).length)[0]?.term ?? typed
}

class Index {
  /** @type {Mentions} */
  #stems = new Map()

  /** @type {Mentions} */
  #forms = new Map()

  /** @type {Mentions} */
  #pairs = new Map()

  /**
   * @param {SearchText[]} texts
   * @param {Set<string>} fillers
   */
  constructor (texts, fillers) {
    this.fillers = fillers
    this.things = [...new Set(texts.map(each => each.thing))]
    for (const { thing, text, weight } of texts) {
      /**
       * @param {Mentions} mentions
       * @param {string} key
       */
      const mention = (mentions, key) => {
        const byThing = mentions.get(key) ?? new Map()
        const { best, sum } = byThing.get(thing) ?? { best: 0, sum: 0 }
        mentions.set(key, byThing.set(thing, { best: Math.max(best, weight), sum: sum + weight }))
      }
      const words = wordsOf(text)
      for (const word of words) {
        mention(this.#stems, stemOf(word))
        mention(this.#forms, word)
      }
      pairsOf(words.filter(word => !fillers.has(word))).forEach(pair => mention(this.#pairs, pair))
    }
  }

  /**
   * @param {string} query
   * @returns {string[]} the best first
   */
  find (query) {
    const typed = wordsOf(query).slice(0, QUERY_WORDS_MAX)
    const meant = typed.filter(word => !this.fillers.has(word))
    const words = meant.length > 0 ? meant : typed
    const matches = words.map(word => this.#weightsOf(stemOf(word)))
    const parts = [
      ...words.flatMap((word, i) => [matches[i], collect(this.#forms, word, SAME_FORM, new Map())]),
      ...pairsOf(words).map(pair => this.#exactly(pair))
    ]
    const scored = this.things.map(thing => {
      const sum = parts.reduce((sum, found) => sum + Math.log1p(this.things.length / Math.max(1, found.size)) * (found.get(thing) ?? 0), 0)
      return { thing, score: sum * (1 + matches.filter(found => found.has(thing)).length) }
    })
    const least = SCORE_SHARE_MIN * Math.max(0, ...scored.map(each => each.score))
    return scored.filter(each => each.score > least).sort((a, b) => b.score - a.score).map(each => each.thing)
  }

  /** @param {string} stem */
  #exactly (stem) {
    return collect(this.#pairs, stem, 1, collect(this.#stems, stem, 1, new Map()))
  }

  /** @param {string} typed */
  #weightsOf (typed) {
    const found = this.#exactly(typed)
    const isKnown = found.size > 0
    for (const stem of this.#stems.keys()) {
      const isMeant = !isKnown && (stem.startsWith(typed) || (typed.length >= LETTERS_MIN && differByATypo(stem, typed)))
      if (isMeant || isRelated(stem, typed)) collect(this.#stems, stem, isMeant ? MEANT : RELATED, found)
    }
    return found
  }
}

/**
 * @param {Mentions} mentions
 * @param {string} key
 * @param {number} share
 * @param {Weights} found gets the weights, and is returned
 */
function collect (mentions, key, share, found) {
  mentions.get(key)?.forEach(({ best, sum }, thing) => {
    found.set(thing, Math.max(found.get(thing) ?? 0, share * (best + REPEATED * Math.log1p(sum - best))))
  })
  return found
}

/** @param {string} text */
function wordsOf (text) {
  const plain = text.toLowerCase().normalize('NFD').replace(/\p{M}/gu, '').replaceAll('ß', 'ss').replaceAll('k', 'c')
  return [...plain.replace(/(?<=[aou])(?<!qu)e/g, '').match(/[\p{L}\p{N}]+/gu) ?? []]
}

/** @param {string} word */
function stemOf (word) {
  const singular = word.replace(/(?<=..)ie[sd]$/, 'y').replace(/(?<=...)(?<!s)s$/, '')
  return singular.replace(/(?<=...)(ing|ungen|ung|ed|en|e)$/, '').replace(/(\p{L})\1/gu, '$1')
}

/** @param {string[]} words */
function pairsOf (words) {
  return words.slice(1).map((word, i) => stemOf(words[i] + word))
}

/**
 * @param {string} one
 * @param {string} other
 */
function sharedLetters (one, other) {
  let count = 0
  while (count < one.length && one[count] === other[count]) count++
  return count
}

/**
 * @param {string} one
 * @param {string} other
 */
function differByATypo (one, other) {
  const [first, second] = [one, other].map(word => word.slice(sharedLetters(one, other)))
  const isSwapped = first.length > 1 && second === first[1] + first[0] + first.slice(2)
  return isSwapped || first.slice(1) === second.slice(1) || first.slice(1) === second || first === second.slice(1)
}

/**
 * @param {string} stem
 * @param {string} typed
 */
function isRelated (stem, typed) {
  if (Math.min(stem.length, typed.length) < LETTERS_MIN) return false
  const shared = sharedLetters(stem, typed)
  return stem.includes(typed) || typed.includes(stem) || (shared >= LETTERS_MIN && shared >= FAMILY_SHARE * Math.max(stem.length, typed.length))
}
