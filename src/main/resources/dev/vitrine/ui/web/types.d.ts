// What Java writes into a page. PageFrames, LessonData, RunPage and AnswerSheet explain the fields.

interface Frame { width: number, height: number, shapes: number[] }

interface Shot { frame: number, news: string }

interface RunShot extends Shot { time: string, inWords: string[] | null }

interface View { frame: number | null, news: string, text: string, spots: string, inWords: string[] }

interface Moment {
  name: string
  step: string
  chapter: string
  button: string
  asks: boolean
  shots: Shot[]
  isResult: boolean
  views: Record<string, View>
}

interface Choice { value: string, text: string, number: number }

interface Asked { text: string, choices: Choice[], right: string, because: string, advice: string }

interface LessonData { id: string, caseNumber: number, counts: boolean, moments: Moment[], questions: Record<string, Asked> }

interface Answer { lesson: string, case?: number, step: string, question: string, answer: string, choice?: number, right: boolean }

interface StudentWork { answers: Answer[], finished: string[] }
