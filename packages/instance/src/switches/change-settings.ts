import { isDeepStrictEqual } from 'node:util'
import * as E from 'fp-ts/lib/Either.js'
import { clientConfigurationPath, readNamedFileIfAny, systemReason, writeSecretFile } from '@hsmlab/adapter-node/local'
import { ClientConfiguration, readClientConfiguration } from '@hsmlab/client'
import type { ClientTool } from '@hsmlab/ports'
import { problemText } from '@hsmlab/user-files'

/** Relative, so that a saved state works in another data folder. */
export const HSM_CA_FILE = 'customerCA.crt'

type SettingsChange = (before: ClientConfiguration) => ClientConfiguration

/** Right: whether the file has changed. Left: why it could not be changed. */
export const changeSettingsFile = async (path: string, change: SettingsChange): Promise<E.Either<string, boolean>> => {
  const text = await readNamedFileIfAny(path)
  if (E.isLeft(text)) return text
  const read = readClientConfiguration(text.right ?? '{}', HSM_CA_FILE)
  if (E.isLeft(read)) return E.left(`${problemText(path, [read.left])}. Correct the file, or remove it.`)
  const changed = change(read.right.configuration)
  if (isDeepStrictEqual(changed, read.right.configuration)) return E.right(false)
  try {
    await writeSecretFile(path, `${JSON.stringify(ClientConfiguration.encode(changed), undefined, 2)}\n`)
    return E.right(true)
  } catch (cause) {
    return E.left(`Cannot write ${path}: ${systemReason(cause)}.`)
  }
}

/** Like `changeSettingsFile`, for a tool's settings in a data folder. */
export const changeSettings = (
  dataDirectory: string,
  tool: ClientTool,
  change: SettingsChange,
): Promise<E.Either<string, boolean>> => changeSettingsFile(clientConfigurationPath(dataDirectory, tool), change)
