import { join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { type Environment, readNamedFile } from '@hsmlab/adapter-node/local'

/** The folder in which docker-compose.yml mounts the user's files, each under the name of its variable. */
const MOUNTED_FILES = '/setup'

/** A file of the user. `name` is its path on the host. */
export type MountedFile = Readonly<{ name: string; text: string }>

/** Reads the file that a variable of the composition names. Undefined if it names none. */
export const readMountedFile = async (
  environment: Environment,
  variable: 'HSMLAB_FIXTURES' | 'HSMLAB_IAM',
  folder = MOUNTED_FILES,
): Promise<E.Either<string, MountedFile | undefined>> => {
  const name = environment[variable]
  if (!name) return E.right(undefined)
  const text = await readNamedFile(join(folder, variable))
  return E.isRight(text)
    ? E.right({ name, text: text.right })
    : E.left(
        `${variable}=${name} must be the absolute path of a text file that the containers' user (HSMLAB_UID, else 1000) can read. ${text.left}`,
      )
}
