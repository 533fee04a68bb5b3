import { chmod } from 'node:fs/promises'
import { basename, join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { clientConfigurationPath, readFileIfAny } from '@hsmlab/adapter-node/local'
import { readClientConfiguration } from '@hsmlab/client'
import { CLIENT_TOOLS } from '@hsmlab/ports'
import { problemText } from '@hsmlab/user-files'
import { changeSettingsFile, HSM_CA_FILE } from '../switches/change-settings.ts'
import { withOptions } from '../switches/write-switches.ts'

/**
 * Copies the switches of a data folder into the settings that the volume `programs` has for containers without their own. Left: why a
 * file could not be read or written.
 */
export const shareSwitches = async (dataDirectory: string, programs: string): Promise<E.Either<string, void>> => {
  for (const tool of CLIENT_TOOLS) {
    const source = clientConfigurationPath(dataDirectory, tool)
    const read = readClientConfiguration((await readFileIfAny(source)) ?? '{}', HSM_CA_FILE)
    if (E.isLeft(read)) return E.left(problemText(source, [read.left]))
    const options = read.right.configuration.clusters[0]?.cluster.options
    for (const path of ['etc', 'lib'].map((folder) => join(programs, folder, basename(source)))) {
      if (options === undefined || (await readFileIfAny(path)) === undefined) continue
      const changed = await changeSettingsFile(path, (before) => withOptions(before, options))
      if (E.isLeft(changed)) return changed
      await chmod(path, 0o644)
    }
  }
  return E.right(undefined)
}
