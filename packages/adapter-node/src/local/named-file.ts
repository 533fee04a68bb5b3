import { createReadStream, existsSync } from 'node:fs'
import { lstat, writeFile } from 'node:fs/promises'
import { homedir } from 'node:os'
import { resolve } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { type FileProblem, problemText, readText } from '@hsmlab/user-files'
import { tryFile } from './try-file.ts'
import { writeWholeFile } from './whole-file.ts'

/** Of text that people write by hand, and of certificates; megabytes are another file that was taken for it. */
const TEXT_BYTES_MAX = 4 * 1024 * 1024

/** Expands a leading `~`, `$HOME` or `${HOME}`. Shells leave them as they are in quotes, and files, prompts and containers have no shell. */
export const withHome = (path: string): string => path.replace(/^(?:~|\$HOME|\$\{HOME\})(?=[\\/]|$)/, () => homedir())

/** The absolute path that a person means: `~` is the home folder, and a relative path starts at `folder`. */
export const namedPath = (path: string, folder = '.'): string => resolve(folder, withHome(path))

/** At most so many bytes, of pipes and devices too, whose size nobody knows before. */
const readUpTo = async (path: string, most: number): Promise<Uint8Array> => {
  const parts: Buffer[] = []
  // `end` counts itself.
  for await (const part of createReadStream(path, { end: most - 1 })) parts.push(part as Buffer)
  return Buffer.concat(parts)
}

/** The bytes of a small file that a person named: 4 MiB at most, or `bytesMax`. Left: why there are none, with the path. */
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
 * The text of a file that a person named, however it was saved: lines end with `\n`, and there is no byte order mark.
 * Left: why there is none, with the path, and the line where it has one.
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

/** The same for a file that need not be there: `undefined` when it is not. */
export const readNamedFileIfAny = async (path: string): Promise<E.Either<string, string | undefined>> =>
  existsSync(withHome(path)) ? readNamedFile(path) : E.right(undefined)

/**
 * Writes a file that a person named, whole or not at all. A link, a pipe or a device such as /dev/stdout is written to, and
 * not replaced. Left: why it is not written, with the path.
 */
export const writeNamedFile = (path: string, content: string | Iterable<string>): Promise<E.Either<string, void>> =>
  tryFile(`Cannot write ${path}`, async () => {
    const file = namedPath(path)
    const present = await lstat(file).catch(() => undefined)
    await (present === undefined || present.isFile() ? writeWholeFile(file, content, 0o644) : writeFile(file, content))
  })
