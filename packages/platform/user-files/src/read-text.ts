import * as E from 'fp-ts/lib/Either.js'
import { type FileProblem, lineOf } from './problem.ts'

// Every JavaScript host has this class, but the type library of pure packages lacks it.
declare const TextDecoder: new (encoding: string) => { decode: (bytes: Uint8Array) => string }

/** Windows PowerShell's `>` and Notepad's "Unicode" write UTF-16 with a byte order mark. */
const ENCODING_BY_MARK: Readonly<Record<string, string>> = { fffe: 'utf-16le', feff: 'utf-16be' }

/**
 * Decodes a user's file from UTF-8, or from UTF-16 with a byte order mark. Removes the mark, and normalizes line endings to LF. An empty
 * file is refused unless `mayBeEmpty` is set.
 */
export const readText = (bytes: Uint8Array, { mayBeEmpty = false } = {}): E.Either<FileProblem, string> => {
  const decoder = new TextDecoder(ENCODING_BY_MARK[bytes.subarray(0, 2).toHex()] ?? 'utf-8')
  const text = decoder.decode(bytes).replaceAll(/\r\n?/g, '\n')
  if (text.trim() === '') return mayBeEmpty ? E.right('') : E.left({ line: 1, message: 'is empty' })
  // The decoder replaces invalid bytes with U+FFFD. NUL indicates a binary file, or a wide encoding without its mark.
  const invalid = text.search(/\0|\u{fffd}/u)
  if (invalid < 0) return E.right(text)
  return E.left({
    line: lineOf(text, invalid),
    message: 'this line has bytes that are not text: save the file as UTF-8',
  })
}
