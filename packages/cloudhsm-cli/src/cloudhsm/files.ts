import { createReadStream } from 'node:fs'
import { mkdir, readFile, stat, writeFile } from 'node:fs/promises'
import { createHash, type Hash } from 'node:crypto'
import { pipeline } from 'node:stream/promises'
import * as E from 'fp-ts/lib/Either.js'
import { tryFile, withHome } from '@hsmlab/adapter-node/local'
import { Base64Codec, fromBase64 } from '@hsmlab/base'
import type { CliArguments } from '../syntax/syntax.ts'
import { textOf } from '../syntax/given.ts'

type Attempt<A> = Promise<E.Either<string, A>>

const readBytes = (path: string): Attempt<Uint8Array> =>
  tryFile(`Cannot read ${path}`, async () => readFile(withHome(path)))

/** Writes a file that only its owner can read, because it contains a wrapped or public key. */
export const writeBytes = (path: string, bytes: Uint8Array | string): Attempt<void> =>
  tryFile(`Cannot write ${path}`, () => writeFile(withHome(path), bytes, { mode: 0o600 }))

/** False also for a path that cannot be read. Writing to that path then reports the cause. */
export const isFolder = (path: string): Promise<boolean> =>
  stat(withHome(path)).then(
    (found) => found.isDirectory(),
    () => false,
  )

/** Creates a folder for key files if it does not exist. */
export const makeFolder = (path: string): Attempt<void> =>
  tryFile(
    `Cannot make the folder ${path}`,
    async () => void (await mkdir(withHome(path), { recursive: true, mode: 0o700 })),
  )

/** The bytes of `--NAME` in base64, or of the file in `--NAME-path`. */
export const bytesGiven = async (args: CliArguments, name: string): Attempt<Uint8Array> => {
  const path = textOf(args, `${name}-path`)
  if (path !== undefined) return readBytes(path)
  // `base64` and `openssl base64` insert line breaks.
  const text = Base64Codec.decode(textOf(args, name)?.replaceAll(/\s/g, ''))
  return E.isLeft(text) ? E.left(`Invalid value for --${name}: expected base64`) : E.right(fromBase64(text.right))
}

const hashFile = async (path: string, hash: Hash): Promise<void> => {
  await pipeline(createReadStream(path), hash)
}

/** The digest of the input that `bytesGiven` reads, for files of any size. `algorithm` is OpenSSL's name. */
export const digestGiven = async (args: CliArguments, name: string, algorithm: string): Attempt<Uint8Array> => {
  const hash = createHash(algorithm)
  const path = textOf(args, `${name}-path`)
  if (path === undefined) {
    const bytes = await bytesGiven(args, name)
    return E.isLeft(bytes) ? bytes : E.right(hash.update(bytes.right).digest())
  }
  const read = await tryFile(`Cannot read ${path}`, () => hashFile(withHome(path), hash))
  return E.isLeft(read) ? read : E.right(hash.digest())
}
