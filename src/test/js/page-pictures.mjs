// Saves the stage of a lesson's page at each moment, at 100 %, as MOMENT-light.png and MOMENT-dark.png.
// It gives the first answer to each question. LessonPageTest compares the pictures with the window's.
//
//   node src/test/js/page-pictures.mjs PAGE DIR

import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { launch, newPage } from './browser.mjs'

const [file, folder] = process.argv.slice(2)
const browser = await launch()
try {
  const page = await newPage(browser, { viewport: { width: 1300, height: 900 }, reducedMotion: 'reduce' })
  await page.goto(pathToFileURL(file).href)
  await page.waitForSelector('.playing')
  // In a room as wide as the drawing, the page shows it at 100 %. It shortens a drawing that fills
  // the whole height, so the room has one more pixel above and below.
  await page.addStyleTag({ content: '#scroller { flex: none; width: 1152px; height: 442px; }' })
  await page.keyboard.press('Space')
  for (let moment; (moment = await page.getAttribute('#player', 'data-moment'));) {
    for (const theme of ['light', 'dark']) {
      await page.locator('#stage').screenshot({ path: join(folder, `${moment}-${theme}.png`) })
      await page.dispatchEvent('#dark', 'click')
    }
    await page.keyboard.press('1')
    await page.keyboard.press('Space')
  }
} finally {
  await browser.close()
}
