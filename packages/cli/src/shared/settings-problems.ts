import * as E from 'fp-ts/lib/Either.js'
import { clientConfigurationPath, readNamedFileIfAny } from '@hsmlab/adapter-node/local'
import { readClientConfiguration } from '@hsmlab/client'
import { problemText } from '@hsmlab/user-files'

const TOOLS = ['pkcs11', 'cli', 'jce', 'dyn', 'openssl-provider'] as const

const problemOf = async (path: string): Promise<string | undefined> => {
  const text = await readNamedFileIfAny(path)
  if (E.isLeft(text)) return text.left
  if (text.right === undefined) return undefined
  const read = readClientConfiguration(text.right)
  if (E.isLeft(read)) return problemText(path, [read.left])
  return read.right.unknown.length === 0 ? undefined : problemText(path, read.right.unknown)
}

/**
 * Mistakes in the settings of the clients in a data folder. A PKCS#11 program only shows no slots, without a
 * reason.
 */
export const settingsProblems = async (dataDirectory: string): Promise<ReadonlyArray<string>> => {
  const problems = await Promise.all(TOOLS.map((tool) => problemOf(clientConfigurationPath(dataDirectory, tool))))
  return problems.flatMap((problem) => problem ?? [])
}
