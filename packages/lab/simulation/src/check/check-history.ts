import * as A from 'fp-ts/lib/Array.js'
import * as E from 'fp-ts/lib/Either.js'
import { utf8Bytes } from '@hsmlab/base'
import type { Hsm } from '@hsmlab/hsm-node'
import type { HsmFact } from '@hsmlab/domain/hsm'
import { type Cluster, placementsOf } from '../cluster/cluster.ts'
import type { Journal } from '../history/record.ts'
import { deletesHsm, losesStorage, type Plan, STEADY_AES, STEADY_PAIR } from '../history/steps.ts'
import { checkAccess } from './access.ts'
import { checkAudit } from './audit.ts'
import { checkChanges } from './changes.ts'
import { checkController } from './controller.ts'
import { checkDamage } from './damage.ts'
import { checkDurability, checkOrigins, checkStored, type HsmLogFacts } from './durability.ts'
import { type Holdings, holdingsOf } from './holdings.ts'
import { checkConvergence, checkHandles, checkKeptKeys, checkKeys } from './keys.ts'
import { readFacts } from './log-facts.ts'
import { checkLogins } from './logins.ts'
import { checkOnce } from './once.ts'
import { addressesOf, checkAddresses, checkLosses, checkRemains, remainsOf } from './replaced.ts'
import { checkReadYourWrites } from './read-your-writes.ts'
import { checkReplay, type Sample } from './replay.ts'
import { showsSecret } from './secrets.ts'
import { checkUsers } from './users.ts'
import type { Violation } from './violation.ts'

/**
 * P2: while only one AZ has faults, single-part operations on fully replicated keys do not fail. In strict mode, operations on the lost HSM
 * do fail.
 */
const checkSteadyUse = (plan: Plan, { records }: Journal): ReadonlyArray<Violation> => {
  const { faultyZone } = plan
  // P2 needs three HSMs in three zones. Only two may remain while an HSM is deleted.
  if (faultyZone === undefined || deletesHsm(plan)) return []
  return records.flatMap(({ step, outcome }): ReadonlyArray<Violation> => {
    const { operation } = step
    const isSteady = 'key' in operation && (operation.key === STEADY_AES || operation.key === STEADY_PAIR)
    if (!isSteady || outcome._tag !== 'failed') return []
    if (plan.strict === true && outcome.reasonCode === 'connection-lost') return []
    // If only one HSM knew of a change and lost its storage, the outcome stays unknown.
    const isChange = operation.type === 'label' || operation.type === 'share'
    if (isChange && losesStorage(plan)) return []
    const what = `step ${step.id} failed with ${outcome.ckr} (${outcome.message}) though only ${faultyZone} suffered`
    return [{ promise: 'P2', what }]
  })
}

/** Return values that no cluster fault can explain. They indicate a bug in hsmlab. */
const UNNAMED: ReadonlyArray<string> = ['CKR_GENERAL_ERROR', 'CKR_HOST_MEMORY', 'CKR_ARGUMENTS_BAD']

/** Violations that programs and processes detected during the run. */
export const checkFailures = ({ world }: Cluster, { records, wrong }: Journal): ReadonlyArray<Violation> => [
  ...wrong.map(({ step, what }): Violation => ({ promise: 'P3', what: `step ${step}: ${what}` })),
  ...records.flatMap(({ step, outcome }): ReadonlyArray<Violation> => {
    if (outcome._tag !== 'failed' || !UNNAMED.includes(outcome.ckr)) return []
    return [{ promise: 'P7', what: `step ${step.id} failed with ${outcome.ckr} (${outcome.message})` }]
  }),
  ...world.logger.lines
    .filter(({ fields }) => fields?.['unexpected'] === true)
    .map(({ message, fields }): Violation => ({ promise: 'P7', what: `${message}: ${JSON.stringify(fields)}` })),
]

/** P5: no secret appears in plaintext on disks or in log lines. Messages and nonces are checked while the history runs. */
const checkSecrecy = ({ world, machines, controller, audit }: Cluster): ReadonlyArray<Violation> => {
  const disks = [
    ...machines.flatMap((machine) => [...machine.disks()]),
    ['the audit sink', audit.disk] as const,
    ...controller.disks().map((disk) => ['the controller', disk] as const),
  ]
  const written = disks.filter(([, disk]) =>
    disk.stored().some(({ key, value }) => showsSecret(key) || showsSecret(value)),
  )
  const logged = world.logger.lines.filter((line) => showsSecret(utf8Bytes(JSON.stringify(line))))
  return [
    ...new Set([
      ...world.misuse,
      ...written.map(([name]) => `there is a secret in the clear on the disk of ${name}`),
      ...logged.map(({ message }) => `there is a secret in the clear in the log line: ${message}`),
    ]),
  ].map((what) => ({ promise: 'P5', what }))
}

type Finding = Readonly<{ holdings: Holdings; log: HsmLogFacts; live: Sample }>

/** The final state of one HSM and its log. */
const findingOf = async (hsm: Hsm): Promise<E.Either<Violation, Finding>> => {
  const { hsmId } = hsm
  const state = await hsm.canonicalState()
  if (E.isLeft(state)) return E.left({ promise: 'P4', what: `the state of ${hsmId}: ${state.left.message}` })
  const live = { hsmId, ...state.right }
  const holdings = holdingsOf(live, hsm.describe().digest)
  const facts = await readFacts(hsm)
  if (E.isLeft(facts)) return E.left({ promise: 'P4', what: `the log of ${hsmId} cannot be read: ${facts.left}` })
  if (holdings === undefined) return E.left({ promise: 'P4', what: `the state of ${hsmId} cannot be read` })
  return E.right({ holdings, live, log: { hsmId, facts: facts.right } })
}

/** An HSM whose key was destroyed while it was off logs the zeroization directly after its next start. */
const isOwnZeroization = ({ event }: HsmFact, index: number, facts: ReadonlyArray<HsmFact>): boolean =>
  event.type === 'HsmZeroized' && facts[index - 1]?.event.type !== 'HsmBooted'

/** Observations of a history: addresses, sampled states, and the audited length of each log. */
export type Observations = Readonly<{
  samples: ReadonlyArray<Sample>
  audited: ReadonlyMap<string, number>
  /** The locations of the HSMs at the start. */
  addresses: ReadonlyArray<string>
}>

/** One in this many seeds also damages a log at the end, which adds a tenth to the run time of a history. */
const DAMAGED_EVERY = 4

/** Checks all promises, two sync periods after the faults have ended. */
export const checkHistory = async (
  cluster: Cluster,
  plan: Plan,
  journal: Journal,
  { samples, audited, addresses }: Observations,
): Promise<ReadonlyArray<Violation>> => {
  const found = await Promise.all(
    placementsOf(cluster).flatMap(({ hsm: running }) => {
      const hsm = running()
      return hsm === undefined ? [] : [findingOf(hsm)]
    }),
  )
  const { left: unreadable, right: findings } = A.separate([...found])
  const holdings = findings.map((finding) => finding.holdings)
  const samplesOf = ({ live }: Finding) => samples.filter(({ hsmId }) => hsmId === live.hsmId)
  const sink = cluster.audit.sink()
  const logs = findings.map(({ log }) => log)
  const remains = remainsOf(cluster)
  // An HSM that was running when it was decommissioned has waited for the sink. A damaged one may take records with it.
  const waited = losesStorage(plan) ? [] : remains.filter(({ facts }) => facts.some(isOwnZeroization))
  const required = new Map([...audited, ...waited.map(({ hsmId, facts }) => [hsmId, facts.length] as const)])
  return [
    ...cluster.findings,
    ...unreadable,
    ...checkConvergence(holdings),
    ...checkKeys(plan, journal, holdings),
    ...checkChanges(plan, journal, holdings),
    ...checkDurability(plan, journal, [...logs, ...remains]),
    ...checkStored(cluster),
    ...logs.flatMap(checkOrigins),
    ...checkLosses(plan, cluster),
    ...checkRemains(plan, remains, holdings),
    ...checkAddresses(plan, addresses, addressesOf(cluster)),
    ...(sink === undefined ? [] : await checkAudit(sink, [...logs, ...waited], required, cluster.world.verifier)),
    ...(await checkController(cluster)),
    ...(plan.seed % DAMAGED_EVERY === 0 ? await checkDamage(cluster) : []),
    ...checkHandles(journal),
    ...checkOnce(logs),
    ...(await checkUsers(cluster, journal)),
    ...checkLogins(cluster, journal),
    ...checkAccess(plan, journal),
    ...checkKeptKeys(journal),
    ...checkSteadyUse(plan, journal),
    ...checkReadYourWrites(plan, journal),
    ...checkFailures(cluster, journal),
    ...checkSecrecy(cluster),
    ...findings.flatMap((finding) => checkReplay(finding.live, finding.log.facts, samplesOf(finding))),
  ]
}
