// Checks that a lesson's picture, text and button are on a small screen together, and what axe-core
// can show of WCAG 2.1 AA.

import axe from 'axe-core'

/** @typedef {import('playwright-core').Page} Page */

/**
 * Any browser that can call a function in its page.
 * @typedef {{ evaluate: <A, R>(inPage: (argument: A) => R, argument: A) => Promise<R> }} Evaluating
 */

/**
 * Takes a lesson to its end with the keys of a clicker, and returns the defects of its moments.
 * @param {Evaluating} page with reduced motion, at the lesson's opening
 * @param {LessonData} lesson
 */
export function findMisfits (page, lesson) {
  const moments = lesson.moments.map(({ name, views }) => ({ name, named: [...views[''].wide?.spots.matchAll(/data-phrase="(\d+)"/g) ?? []].map(found => found[1]) }))
  return page.evaluate(moments => {
    /** @param {string} key */
    const press = key => document.body.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true }))
    /** @param {string} selector */
    const shown = selector => [...document.querySelectorAll(selector)].filter(each => each.checkVisibility())
    /** @param {Element} element */
    const isOnScreen = element => {
      const { left, top, right, bottom, height } = element.getBoundingClientRect()
      const view = shown('#scroller')[0].getBoundingClientRect()
      // Of a tall thing, such as a broker's column, the top is enough.
      return height >= 8 && left >= -1 && right <= innerWidth + 1 && top >= view.top - 4 && Math.min(bottom, top + 40) <= view.bottom + 4
    }
    /** @type {string[]} */
    const defects = []
    for (const { name, named } of moments) {
      press('ArrowRight')
      if (document.getElementById('player')?.dataset.moment !== name) return [...defects, `the keys do not lead to ${name}`]
      if (document.getElementById(name)) defects.push(`${name}: its address scrolls to an element with that id`)
      const scale = Number(document.getElementById('stage')?.dataset.scale)
      if (shown('#stage').length > 0 && scale * 11 < 12) defects.push(`${name}: a letter has ${scale * 11} pixels`)
      if (document.documentElement.scrollWidth > innerWidth) defects.push(`${name}: the page is wider than the screen`)
      const parts = shown('#pictures, #strip, #controls').map(each => each.getBoundingClientRect())
      if (parts.some((a, i) => parts.slice(0, i).some(b => Math.min(a.right, b.right) - Math.max(a.left, b.left) > 1 && Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 1))) {
        defects.push(`${name}: a text is covered`)
      }
      const over = Math.round(Math.max(...parts.map(each => each.bottom)) - innerHeight)
      if (over > 1) defects.push(`${name}: ${over} pixels are below the screen`)
      const stripEnd = shown('#strip')[0].getBoundingClientRect().bottom
      if (shown('#program, .code-note').some(each => each.getBoundingClientRect().bottom > stripEnd + 1)) {
        defects.push(`${name}: the sentence or the frame of the code is cut off`)
      }
      // The code and a challenge's task are lists, which scroll and name more than a screen holds.
      if (shown('#program, #text .columns').length === 0) {
        /** @param {string} phrase */
        const isInView = phrase => shown(`#spots [data-phrase="${phrase}"]`).some(isOnScreen)
        const turn = shown('#spots [data-turn]')
        if (turn.length > 0 ? !turn.some(isOnScreen) : named.length > 0 && !named.some(isInView)) {
          defects.push(`${name}: the picture has not scrolled to what the step is about`)
        }
        for (const phrase of new Set(named)) {
          const words = document.querySelector(`#text [data-phrase="${phrase}"]`)
          // Two things may be further apart than the screen is high. A tap on a phrase scrolls to its thing.
          if (!isInView(phrase)) words?.dispatchEvent(new PointerEvent('pointerover', { bubbles: true }))
          if (!isInView(phrase)) defects.push(`${name}: "${words?.textContent ?? phrase}" does not come into view`)
        }
      }
      if (shown('.term').some(each => getComputedStyle(each).textDecorationLine !== 'underline')) defects.push(`${name}: a term is not underlined`)
      press('1')
    }
    press('ArrowRight')
    return shown('#ending').length > 0 ? defects : [...defects, 'the lesson has not ended']
  }, moments)
}

/**
 * Returns what axe-core finds on the page as it is now.
 * @param {Page} page
 */
export async function findBarriers (page) {
  if (!await page.evaluate('"axe" in window')) await page.evaluate(axe.source)
  /** @type {import('axe-core').AxeResults} */
  const { violations } = await page.evaluate('axe.run({ runOnly: ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa"], resultTypes: ["violations"] })')
  return violations.map(each => `${each.help}: ${each.nodes.slice(0, 3).map(node => `${node.target} (${node.failureSummary})`).join(', ')}`)
}
