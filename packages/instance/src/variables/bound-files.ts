import { access, chmod, constants, copyFile, mkdir, rm, symlink } from 'node:fs/promises'
import { basename, join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { systemReason, writeWholeFile } from '@hsmlab/adapter-node/local'
import type { AsyncResult } from '@hsmlab/operator-api'
import { pkcs11Module } from '@hsmlab/pkcs11-module'
import { byName, PROFILE_VARIABLES } from './program-environment.ts'
import type { Variable } from './remote-variables.ts'

/** The folder `bound` has files that lead a program to one instance when its environment cannot. */
const writeBound = async (
  folder: string,
  name: string,
  write: (path: string) => Promise<unknown>,
): AsyncResult<string> => {
  const path = join(folder, 'bound', name)
  try {
    await mkdir(join(folder, 'bound'), { recursive: true })
    await write(path)
    return E.right(path)
  } catch (cause) {
    return E.left({ code: 'FileNotWritten', message: `${path} cannot be written: ${systemReason(cause)}.` })
  }
}

/** The path of a PKCS#11 module that uses this instance, whatever the environment names. `undefined` if hsmlab's module is not built. */
export const boundModule = async (dataDirectory: string): AsyncResult<string | undefined> => {
  const module = pkcs11Module()
  if (module === undefined) return E.right(undefined)
  return writeBound(dataDirectory, basename(module), async (path) => {
    // An earlier copy may be loaded, so it is not overwritten. Windows refuses to remove such a copy, which is then current.
    const isFree = await rm(path, { force: true }).then(
      () => true,
      () => false,
    )
    if (!isFree) return
    // A process loads each file only once, so two instances need two files.
    await copyFile(module, path)
    await chmod(path, 0o755)
    // No library loads from a file system that is mounted with noexec, but a link there does.
    await access(path, constants.X_OK).catch(() => rm(path).then(() => symlink(module, path)))
  })
}

const PROFILE = 'hsmlab-instance'

/**
 * Adapts the result of `programVariables` to a reader that cannot unset a variable. botocore refuses an empty profile name, so the user's
 * profile is replaced with one that has the instance's access keys. Its file is written to `folder`.
 */
export const withBoundProfile = async (
  variables: ReadonlyArray<Variable>,
  folder: string,
): AsyncResult<ReadonlyArray<Variable>> => {
  if (!variables.some(({ name }) => PROFILE_VARIABLES.includes(name))) return E.right(variables)
  const { AWS_ACCESS_KEY_ID: id, AWS_SECRET_ACCESS_KEY: secret } = byName(variables)
  const text = `[${PROFILE}]\naws_access_key_id = ${id}\naws_secret_access_key = ${secret}\n`
  const file = await writeBound(folder, 'credentials', (path) => writeWholeFile(path, text, 0o644))
  if (E.isLeft(file)) return file
  return E.right([
    ...variables.map(({ name, value }) => ({ name, value: PROFILE_VARIABLES.includes(name) ? PROFILE : value })),
    { name: 'AWS_SHARED_CREDENTIALS_FILE', value: file.right },
  ])
}
