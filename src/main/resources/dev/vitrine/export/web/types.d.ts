// What Java writes into a page. PageFrames, Caption, LessonData, RunPage, SearchData and AnswerSheet explain the fields.

interface Frame { width: number, height: number, shapes: number[] }

interface Svg { height: number[], markup: string }

interface Caption { text: string, more: string, episode: number, phases: string[], current: number }

interface Shot { frame: number, caption: number, bands?: Band[], focus?: Band[] }

interface RunShot extends Shot { time: string, inWords: string[] | null }

interface Band { from: number, to: number }

// A part of a drawing's height, and the size at which it is shown. Only the script has these.
interface Strip { from: number, to: number, size: number }

interface Picture { frame: number, spots: string, bands: Band[], focus: Band[] }

interface View { wide: Picture | null, narrow: Picture | null, text: string, inWords: string[] }

interface Moment {
  name: string
  step: string
  chapter: string
  button: string
  asks: boolean
  shots: Shot[]
  narrowShots: Shot[]
  isResult: boolean
  waits: boolean
  views: Record<string, View>
}

interface Choice { value: string, text: string, number: number }

interface Asked { text: string, choices: Choice[], right: string, because: string, advice: string }

interface LessonData { id: string, caseNumber: number, counts: boolean, moments: Moment[], questions: Record<string, Asked> }

interface Answer { lesson: string, case?: number, step: string, question: string, answer: string, choice?: number, right?: boolean }

interface StudentWork { answers: Answer[], finished: string[], challenges?: { lesson: string }[], exercises?: { lesson: string }[] }

// An older file has no list of finished lessons.
interface SavedWork extends StudentWork { name?: string, course?: string }

// Whose work the browser has. The id changes when another student begins. Only the script has this.
interface Student { id: string, name: string, savedItems: number }

interface SearchText { thing: string, text: string, weight: number }

interface SearchData { lessons: SearchText[], questions: SearchText[], fillers: string[], errors: { message: string, term: string }[] }
