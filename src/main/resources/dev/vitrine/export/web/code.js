// The page "In your program": its languages, and copying a whole program.
import { all, dataAt } from './dom.js'

// The language that the student has chosen last.
let wantedLanguage = ''

/** Shows the program in that language, or else the first one. */
export function showCode () {
  const examples = all('[data-example]')
  const chosen = examples.find(each => each.dataset.example === wantedLanguage) ?? examples[0]
  examples.forEach(each => { each.hidden = each !== chosen })
  all('[data-language]').forEach(each => each.setAttribute('aria-pressed', String(each.dataset.language === chosen.dataset.example)))
}

/** @param {Event} event */
export async function clickInCode (event) {
  const language = dataAt(event, 'language')
  const copied = dataAt(event, 'copied')
  if (language !== undefined) {
    wantedLanguage = language
    showCode()
  } else if (copied !== undefined) {
    const [whole] = all('[data-example]:not([hidden]) details pre')
    try {
      await navigator.clipboard.writeText(whole.textContent ?? '')
      all('[data-example]:not([hidden]) [data-copied]')[0].textContent = copied
    } catch {
      // A frame may have no right to the clipboard. Then the student copies the selected text.
      whole.parentElement?.setAttribute('open', '')
      getSelection()?.selectAllChildren(whole)
      whole.scrollIntoView({ block: 'nearest' })
    }
  }
}
