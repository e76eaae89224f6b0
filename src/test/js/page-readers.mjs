// Checks what a screen reader gets of a page: the accessibility tree of Chromium.

import assert from 'node:assert/strict'

/** @typedef {import('playwright-core').Page} Page */

/**
 * Returns the nodes of the tree that are not ignored.
 * @param {Page} page
 */
export async function readTree (page) {
  const session = await page.context().newCDPSession(page)
  const { nodes } = await session.send('Accessibility.getFullAXTree')
  await session.detach()
  return nodes.filter(each => !each.ignored)
}

/**
 * The tree has the whole description of each moment, and its status has the new lines.
 * @param {Page} page with reduced motion, at the lesson's opening
 * @param {LessonData} lesson
 */
export async function checkDescriptions (page, lesson) {
  /** @type {string[]} */
  let before = []
  for (const { name, views } of lesson.moments) {
    await page.keyboard.press('ArrowRight')
    assert.equal(await page.getAttribute('#player', 'data-moment'), name)
    const { inWords, wide } = views['']
    const nodes = await readTree(page)
    const texts = nodes.map(each => each.name?.value)
    assert.equal(inWords.length > 0, wide !== null, `${name}: a picture has a description, and a hidden one has none`)
    assert.deepEqual(inWords.filter(line => !texts.includes(line)), [], `${name}: lines are not in the tree`)
    const inStatus = nodes.filter(each => each.role?.value === 'status').flatMap(each => each.childIds ?? [])
    const announced = nodes.filter(each => inStatus.includes(each.nodeId)).map(each => each.name?.value).join(' ')
    const added = before.length === 0 ? [] : inWords.filter(line => !before.includes(line))
    assert.deepEqual(added.filter(line => !announced.includes(line)), [], `${name}: lines are not announced`)
    before = inWords
  }
}
