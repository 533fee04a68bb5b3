import * as E from 'fp-ts/lib/Either.js'
import { clientConfigurationPath, clientFiles } from '@hsmlab/adapter-node/local'
import { readClientConfiguration } from '@hsmlab/client'
import { closest } from '@hsmlab/event-sourcing'
import type { ClientTool } from '@hsmlab/ports'
import { problemText } from '@hsmlab/user-files'
import { type Inventory, inventoryOf } from '../inventory/inventory.ts'
import { withAllLogs } from '../logs/with-logs.ts'
import type { Answer, Problem } from '../problem.ts'
import type { Facts, WaivedCheck } from './facts.ts'
import { factsIn, type FactsOptions } from './facts-in.ts'
import type { FindingsReport } from './finding.ts'
import { judgeFacts, type JudgeOptions } from './judge-facts.ts'

export type FindingsOptions = FactsOptions & Pick<JudgeOptions, 'keyManagers' | 'accepted'>

const TOOLS: ReadonlyArray<ClientTool> = ['pkcs11', 'cli', 'jce', 'dyn', 'openssl-provider']

/** Left: why the client's settings cannot be read. */
const waivedChecksOf = async (
  dataDirectory: string,
  tool: ClientTool,
): Promise<E.Either<string, ReadonlyArray<WaivedCheck>>> => {
  const file = clientConfigurationPath(dataDirectory, tool)
  const text = await clientFiles(dataDirectory).configuration(tool)
  if (E.isLeft(text)) return text
  if (text.right === undefined) return E.right([])
  const read = readClientConfiguration(text.right)
  if (E.isLeft(read)) return E.left(problemText(file, [read.left]))
  const { clusters } = read.right.configuration
  return E.right(
    clusters
      .filter(({ cluster }) => cluster.options?.disable_key_availability_check === true)
      .map(({ cluster }) => ({ tool, file, clusterId: clusters.length > 1 ? cluster.cluster_id : undefined })),
  )
}

/** A mistyped name would turn the true key manager's keys into findings. */
const unknownManager = ({ clusters }: Facts, keyManagers: ReadonlyArray<string>): Problem | undefined => {
  const known = clusters.flatMap(({ hsms, keys }) => [
    ...hsms.flatMap(({ users }) => [...users].flatMap(([name, { role }]) => (role === 'crypto-user' ? [name] : []))),
    ...new Set([...keys.values()].map(({ owner }) => owner)),
  ])
  const unknown = keyManagers.find((name) => !known.includes(name))
  if (unknown === undefined) return undefined
  const near = closest(unknown, [...new Set(known)])
  const cure = near === undefined ? 'To see the users: cloudhsm-cli user list' : `Did you mean ${near}?`
  return { code: 'UserUnknown', message: `The key manager ${unknown} is no crypto user of any cluster. ${cure}` }
}

const factsOf = (dataDirectory: string, options: FactsOptions): Answer<Facts> =>
  withAllLogs(dataDirectory, (logs) => factsIn(logs, options))

/**
 * What is unsafe in a data folder, now or `at` a place in its history. The product may be running or stopped. Fails as `factsIn`
 * does, and with `UserUnknown` for a key manager that no cluster has now.
 */
export const findings = async (dataDirectory: string, options: FindingsOptions = {}): Answer<FindingsReport> => {
  const facts = await factsOf(dataDirectory, options)
  if (E.isLeft(facts)) return facts
  if (options.at !== undefined) {
    const report = judgeFacts(facts.right, options)
    const note = "The key availability check is not judged: the clients' settings have no history."
    const stale = report.stale.filter(({ pattern }) => !pattern.startsWith('availability-check-off'))
    return E.right({ ...report, stale, notes: [...report.notes, note] })
  }
  const unknown = unknownManager(facts.right, options.keyManagers ?? [])
  if (unknown !== undefined) return E.left(unknown)
  const settings = await Promise.all(TOOLS.map((tool) => waivedChecksOf(dataDirectory, tool)))
  const waivedChecks = settings.flatMap((each) => (E.isRight(each) ? each.right : []))
  const unread = settings.flatMap((each) => (E.isLeft(each) ? `A client's settings are not judged: ${each.left}` : []))
  const report = judgeFacts(facts.right, { ...options, waivedChecks })
  return E.right({ ...report, notes: [...report.notes, ...unread] })
}

/** All keys of a data folder, now or `at` a place in its history. It fails as `factsIn` does. */
export const inventory = async (dataDirectory: string, options: FactsOptions = {}): Answer<Inventory> =>
  E.map(inventoryOf)(await factsOf(dataDirectory, options))
