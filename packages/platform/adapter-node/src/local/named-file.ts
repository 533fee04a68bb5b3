import { createReadStream, existsSync } from 'node:fs'
import { homedir } from 'node:os'
import { resolve } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { type FileProblem, problemText, readText } from '@hsmlab/user-files'
import { tryFile } from './try-file.ts'

/** The size limit for hand-written text and certificates. A larger file was probably named by mistake. */
const TEXT_BYTES_MAX = 4 * 1024 * 1024

/** Expands a leading `~`, `$HOME` or `${HOME}`. Shells do not expand them in quotes, and files, prompts and containers have no shell. */
export const withHome = (path: string): string => path.replace(/^(?:~|\$HOME|\$\{HOME\})(?=[\\/]|$)/, () => homedir())

/** Resolves a user-supplied path: `~` is the home folder, and a relative path starts at `folder`. */
export const namedPath = (path: string, folder = '.'): string => resolve(folder, withHome(path))

/** Reads at most `most` bytes. This also works for pipes and devices, whose size is unknown. */
const readUpTo = async (path: string, most: number): Promise<Uint8Array> => {
  const parts: Buffer[] = []
  // `end` is inclusive.
  for await (const part of createReadStream(path, { end: most - 1 })) parts.push(part as Buffer)
  return Buffer.concat(parts)
}

/** Reads a user-supplied file of at most `bytesMax` bytes (default: 4 MiB). The error message includes the path. */
export const readNamedBytes = async (
  path: string,
  bytesMax = TEXT_BYTES_MAX,
): Promise<E.Either<string, Uint8Array>> => {
  const bytes = await tryFile(`Cannot read ${path}`, () => readUpTo(withHome(path), bytesMax + 1))
  return E.isRight(bytes) && bytes.right.length > bytesMax
    ? E.left(`Cannot read ${path}: it is larger than ${bytesMax / 1024 / 1024} MiB`)
    : bytes
}

/**
 * Reads a user-supplied text file, normalizes its line endings to LF, and removes a byte order mark. The error message includes the path
 * and, if known, the line.
 */
export const readNamedFile = async (
  path: string,
  bytesMax = TEXT_BYTES_MAX,
  options: Parameters<typeof readText>[1] = {},
): Promise<E.Either<string, string>> => {
  const bytes = await readNamedBytes(path, bytesMax)
  return E.isLeft(bytes)
    ? bytes
    : E.mapLeft((problem: FileProblem) => problemText(path, [problem]))(readText(bytes.right, options))
}

/** Like `readNamedFile`, but returns `undefined` if the file does not exist. */
export const readNamedFileIfAny = async (path: string): Promise<E.Either<string, string | undefined>> =>
  existsSync(withHome(path)) ? readNamedFile(path) : E.right(undefined)
