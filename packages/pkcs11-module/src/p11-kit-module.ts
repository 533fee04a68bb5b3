import { existsSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { loads } from '@hsmlab/adapter-node/local'

const FILE = 'pkcs11/p11-kit-client.so'
const LIBRARIES = '/usr/lib'

/** Where distributions and Homebrew put p11-kit's client module: Debian has a folder for each processor. */
const places = (): ReadonlyArray<string> => {
  const ofDebian = existsSync(LIBRARIES) ? readdirSync(LIBRARIES).filter((name) => name.includes('-linux-')) : []
  return [
    ...ofDebian.map((name) => join(LIBRARIES, name)),
    '/usr/lib64',
    LIBRARIES,
    '/usr/local/lib',
    '/opt/homebrew/lib',
  ]
}

/** p11-kit's module, which can also connect PKCS#11 programs to hsmlab. `undefined` if it is not installed. */
export const p11KitModule = (): string | undefined =>
  places()
    .map((folder) => join(folder, FILE))
    .find((path) => existsSync(path) && loads(path))
