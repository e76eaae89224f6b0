// Finds and makes the elements of the page.

/** @param {string} id */
export function byId (id) {
  const found = document.getElementById(id)
  if (!found) throw new Error(`The page has no element "${id}".`)
  return found
}

/** @param {string} id */
export function field (id) {
  return /** @type {HTMLInputElement} */ (byId(id))
}

/** @param {string} selector */
export function all (selector) {
  return /** @type {HTMLElement[]} */ ([...byId('player').querySelectorAll(selector)])
}

/**
 * @param {string} name
 * @param {string} text
 */
export function element (name, text) {
  return Object.assign(document.createElement(name), { textContent: text })
}

/**
 * The value of the attribute data-NAME at the target of an event, or around it.
 * @param {Event} event
 * @param {string} name
 */
export function dataAt (event, name) {
  return /** @type {Element} */ (event.target).closest(`[data-${name}]`)?.getAttribute(`data-${name}`) ?? undefined
}

/**
 * Whether Space was pressed where it has no meaning of its own.
 * @param {KeyboardEvent} event
 */
export function isFreeSpace (event) {
  const target = /** @type {Element} */ (event.target)
  return event.key === ' ' && !target.closest('button, summary, select, #student, #search')
}

/**
 * Puts values into a translated text, at {0}, {1} and so on.
 * @param {string | undefined} template
 * @param {(string | number)[]} values
 */
export function filled (template, ...values) {
  return (template ?? '').replace(/\{(\d)\}/g, (_, index) => String(values[index]))
}

/**
 * The lines of JSON that PackedJson has written into an element.
 * @param {string} id
 */
export async function unpack (id) {
  const bytes = Uint8Array.from(atob(byId(id).textContent), letter => letter.charCodeAt(0))
  const text = await new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream('gzip'))).text()
  return text.split('\n').slice(0, -1)
}

/**
 * Reads a value that the browser keeps, or first writes it. A frame or a private window may keep none.
 * @param {'localStorage' | 'sessionStorage'} storage
 * @param {string} key
 * @param {string} [value]
 */
export function stored (storage, key, value) {
  try {
    if (value !== undefined) window[storage].setItem(key, value)
    return window[storage].getItem(key)
  } catch {
    return null
  }
}
