// Unpacks the shapes of a page. PageShapes.java says how they are stored.
import { unpack } from './dom.js'

/**
 * Returns a function that gives the shape with a number.
 * @returns {Promise<(number: number) => Svg>}
 */
export async function openShapes () {
  /** @type {string[][]} */
  const forms = (await unpack('forms')).map(line => JSON.parse(line))
  /** @type {number[][]} */
  const shapes = (await unpack('shapes')).map(line => JSON.parse(line))
  /** @type {Map<number, number[]>} */
  const lastOfForm = new Map()
  for (const shape of shapes) {
    lastOfForm.get(shape[0])?.forEach((value, i) => { if (i > 0) shape[i] += value })
    lastOfForm.set(shape[0], shape)
  }
  return number => {
    const [form, top, bottom, ...hundredths] = shapes[number]
    const markup = forms[form].map((part, i) => i < hundredths.length ? `${part}${hundredths[i] / 100}` : part).join('')
    return { height: [top, bottom], markup }
  }
}
