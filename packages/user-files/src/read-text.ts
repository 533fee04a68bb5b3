import * as E from 'fp-ts/lib/Either.js'
import { utf8Text } from '@hsmlab/event-sourcing'
import { type FileProblem, lineOf } from './problem.ts'
import { utf16Text, wideFormOf } from './wide-text.ts'
import { withoutFence } from './without-fence.ts'

const LINE_FEED = 0x0a

const problem = (line: number, message: string): E.Either<FileProblem, never> => E.left({ line, message })

/** The first line that is not valid UTF-8. */
const foreignLine = (bytes: Uint8Array): number => {
  let line = 1
  for (let from = 0; from < bytes.length; line += 1) {
    const end = bytes.indexOf(LINE_FEED, from)
    const to = end < 0 ? bytes.length : end
    if (utf8Text(bytes.subarray(from, to)) === undefined) return line
    from = to + 1
  }
  return line
}

const OLD_ENCODING =
  'a letter here is not UTF-8 but of an older encoding (Latin-1, Windows-1252): save the file as UTF-8'

const decoded = (bytes: Uint8Array): E.Either<FileProblem, string> => {
  const wide = wideFormOf(bytes)
  if (wide === 'UTF-32') return problem(1, 'is UTF-32, save it as UTF-8')
  if (wide === undefined) {
    const text = utf8Text(bytes)
    return text === undefined ? problem(foreignLine(bytes), OLD_ENCODING) : E.right(text)
  }
  const text = utf16Text(bytes, wide)
  return text === undefined ? problem(1, 'is UTF-16 that is damaged or cut off, save it as UTF-8') : E.right(text)
}

/**
 * Decodes a user's file from UTF-8 or UTF-16. Removes the byte order mark and code fences, and normalizes line endings to LF. Fails if the
 * file is not readable text. An empty file is refused unless `mayBeEmpty` is set.
 */
export const readText = (bytes: Uint8Array, { mayBeEmpty = false } = {}): E.Either<FileProblem, string> => {
  const whole = decoded(bytes)
  if (E.isLeft(whole)) return whole
  const text = whole.right.replace(/^\u{feff}+/u, '').replaceAll(/\r\n?/g, '\n')
  if (text.trim() === '') return mayBeEmpty ? E.right('') : problem(1, 'is empty')
  const zero = text.indexOf('\0')
  if (zero >= 0) return problem(lineOf(text, zero), 'this line has a NUL byte: this is not a text file')
  return withoutFence(text)
}
