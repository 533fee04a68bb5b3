import type { Readable } from 'node:stream'
import { stripVTControlCharacters } from 'node:util'

/** A line that a command printed. `at`: milliseconds from the start of the load. `of`: the client, step or `program`. */
export type OutputLine = Readonly<{ at: number; of: string; text: string }>

/** `leftOut`: the number of lines that were dropped because of the limit. */
export type Output = Readonly<{ lines: ReadonlyArray<OutputLine>; leftOut: number }>

const LINE_LENGTH_MAX = 500

/** Converts output of another program to one line of at most 500 characters, without control characters. */
export const plainLine = (text: string): string => {
  const plain = stripVTControlCharacters(text)
    .replaceAll(/\p{Cc}/gu, ' ')
    .trimEnd()
  return plain.length > LINE_LENGTH_MAX ? `${plain.slice(0, LINE_LENGTH_MAX)}…` : plain
}

/** Calls `see` with each non-empty line of a stream. Very long lines are truncated. */
export const eachLine = (stream: Readable, see: (line: string) => void): void => {
  let begun = ''
  const take = (line: string): void => void (line.trim() !== '' && see(line))
  stream.setEncoding('utf8')
  stream.on('data', (chunk: string) => {
    const lines = (begun + chunk).split('\n')
    begun = (lines.pop() ?? '').slice(0, 8 * LINE_LENGTH_MAX)
    lines.forEach(take)
  })
  stream.on('close', () => take(begun))
}

/** The first and the last items of a series. */
export type Ends<A> = Readonly<{ add: (item: A) => void; kept: () => ReadonlyArray<A>; leftOut: () => number }>

/** Keeps the first `half` items and the last `half`. */
export const ends = <A>(half: number): Ends<A> => {
  const first: A[] = []
  const ring: A[] = []
  let later = 0
  return {
    add: (item) => {
      if (first.length < half) first.push(item)
      else ring[later++ % half] = item
    },
    kept: () => [...first, ...ring.slice(later % half), ...ring.slice(0, later % half)],
    leftOut: () => later - ring.length,
  }
}
