import * as E from 'fp-ts/lib/Either.js'
import type { FileProblem } from './problem.ts'

const FENCE = /^ {0,3}```/

/**
 * Removes the code fences around a file that was copied from a web page or a chat (CommonMark §4.5). Line numbers are preserved. A fence
 * with other text around it is an error, because the file's content is then ambiguous.
 */
export const withoutFence = (text: string): E.Either<FileProblem, string> => {
  if (!text.includes('```')) return E.right(text)
  const lines = text.trimEnd().split('\n')
  const fences = lines.flatMap((line, i) => (FENCE.test(line) ? [i] : []))
  const [opening, ...others] = fences
  if (opening === undefined) return E.right(text)
  const isFirst = lines.slice(0, opening).every((line) => line.trim() === '')
  const closing = others.at(-1) === lines.length - 1 ? others.pop() : undefined
  const stray = isFirst ? others[0] : opening
  if (stray !== undefined) {
    return E.left({
      line: stray + 1,
      message: 'this line is a code fence (```): keep only the lines that belong to it',
    })
  }
  return E.right(`${'\n'.repeat(opening + 1)}${lines.slice(opening + 1, closing).join('\n')}\n`)
}
