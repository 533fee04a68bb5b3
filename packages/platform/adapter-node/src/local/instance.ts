import { existsSync } from 'node:fs'
import { readFile, rm } from 'node:fs/promises'
import { dirname, join, resolve } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { InstanceFile } from '@hsmlab/operator-api'
import { writeSecretFile } from './secret-file.ts'
import { isSystemError, systemReason } from './system-reason.ts'

const DATA_DIRECTORY_NAME = '.hsmlab'
export const INSTANCE_FILE_NAME = 'instance.json'

/** Finds `.hsmlab` in `from` or its nearest ancestor. If there is none, returns the path that it would have in `from`. */
export const nearestDataDirectory = (from: string): string => {
  for (let folder = resolve(from); ; folder = dirname(folder)) {
    const candidate = join(folder, DATA_DIRECTORY_NAME)
    if (existsSync(candidate)) return candidate
    if (dirname(folder) === folder) return join(resolve(from), DATA_DIRECTORY_NAME)
  }
}

/** Atomically writes the file that lists the addresses of the instance that owns `dataDirectory`. */
export const writeInstanceFile = async (dataDirectory: string, instance: InstanceFile): Promise<void> => {
  const text = JSON.stringify(InstanceFile.encode(instance), undefined, 2)
  await writeSecretFile(join(dataDirectory, INSTANCE_FILE_NAME), `${text}\n`)
}

export const removeInstanceFile = (dataDirectory: string): Promise<void> =>
  rm(join(dataDirectory, INSTANCE_FILE_NAME), { force: true })

/** Reads the instance file in `dataDirectory`. Returns `undefined` if no instance is running, and fails if that cannot be determined. */
export const findInstance = async (dataDirectory: string): Promise<E.Either<string, InstanceFile | undefined>> => {
  const path = join(dataDirectory, INSTANCE_FILE_NAME)
  try {
    const decoded = InstanceFile.decode(JSON.parse(await readFile(path, 'utf8')))
    return E.isRight(decoded) ? decoded : E.left(`${path} is damaged, or of another version`)
  } catch (cause) {
    if (!isSystemError(cause)) return E.left(`${path} is damaged`)
    const isAbsent = cause.code === 'ENOENT' || cause.code === 'ENOTDIR'
    return isAbsent ? E.right(undefined) : E.left(`${path} cannot be read: ${systemReason(cause)}`)
  }
}

/** Like `findInstance`, but also returns `undefined` if the file cannot be read. */
export const readInstanceFile = async (dataDirectory: string): Promise<InstanceFile | undefined> => {
  const found = await findInstance(dataDirectory)
  return E.isRight(found) ? found.right : undefined
}
