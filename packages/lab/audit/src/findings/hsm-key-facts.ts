import type { RequestCount } from '@hsmlab/client-proxy/key-uses'
import { isExposed, isReadable } from '@hsmlab/domain/hsm'
import { programName } from '@hsmlab/operator-api'
import type { LogGap } from '../actions/action.ts'
import { isPublic } from '../keys/find-key.ts'
import { type HsmKey, type HsmKeyStep, labelOf } from '../keys/hsm-key.ts'
import type { KeyIndex } from '../keys/key-index.ts'
import type { Material } from '../keys/material.ts'
import { referenceTo } from '../keys/reference.ts'
import { originExports } from '../keys/session-origins.ts'
import { gapsOf, readAllUses, type VisitUse } from '../keys/uses.ts'
import { isOfHsms } from '../logs/log-names.ts'
import type { Logs } from '../logs/log-source.ts'
import type { BrokenLog } from '../replay/departures.ts'
import { type Moment, momentAtMachineTime } from '../replay/moment.ts'
import type { ApplicationRef, HsmKeyFacts, MaterialRef, RecordRef, UnwrapRef, UseRef } from './facts.ts'
import { EVIDENCE_MAX } from './finding.ts'
import type { HsmUsers } from './hsm-users.ts'

/** The tool for managing keys. Every other program counts as an application. */
const MANAGEMENT_TOOL = 'cloudhsm-cli'

/** Key uses according to the key use log and the audit logs. Times are in the Region's time. */
export type HsmUses = Readonly<{
  countedSinceMicros: number | undefined
  /** All uses after this moment are on record. */
  wholeSinceMicros: number
  gaps: ReadonlyArray<LogGap>
  lostReads: ReadonlyArray<string>
  /** All reads in the clear after this moment are on record. */
  readsSinceMicros: number
  /** The first reads in the clear of each value. */
  reads: ReadonlyMap<Material, ReadonlyArray<MaterialRef>>
  /** The last use of each value. */
  last: ReadonlyMap<Material, UseRef>
  /** The first use by an application, by `accountOf` its user. */
  applications: ReadonlyMap<string, ApplicationRef>
  broken: ReadonlyArray<BrokenLog>
}>

const recordRefOf = ({ atMicros, reference, by }: HsmKeyStep): RecordRef => ({ atMicros, reference, by })

/** The audit logs record wraps, unwraps and derivations, including those from before use counting began. */
const auditedUses = (index: KeyIndex, note: (key: HsmKey | undefined, use: UseRef) => void): void => {
  for (const key of index.hsmKeys) {
    for (const step of key.steps) {
      const { event } = step
      if (event._tag === 'WrappedOther') note(key, { ...recordRefOf(step), operation: 'wrap' })
      if (event._tag !== 'Made' || event.through === undefined || event.how === 'copy') continue
      note(index.hsmKey(key.clusterId, event.through), { ...recordRefOf(step), operation: event.how })
    }
  }
}

export const hsmUsesIn = async (
  logs: Logs,
  index: KeyIndex,
  { accountOf }: HsmUsers,
  end: Moment | undefined,
): Promise<HsmUses> => {
  const last = new Map<Material, UseRef>()
  const applications = new Map<string, ApplicationRef>()
  const note = (key: HsmKey | undefined, use: UseRef): void => {
    const material = key && index.materialOf(key)
    if (material !== undefined && use.atMicros >= (last.get(material)?.atMicros ?? 0)) last.set(material, use)
  }
  const inRegion = (machineMicros: number): number => momentAtMachineTime(index.moves, machineMicros).regionMicros
  const endMicros = end?.machineMicros ?? Infinity
  const reads = new Map<Material, ReadonlyArray<MaterialRef>>()
  const request: VisitUse<RequestCount> = (
    { clusterId, handle = 0, operation, refusal, ...read },
    number,
    _entry,
    log,
  ) => {
    const isRead =
      operation === 'read in the clear' && refusal === undefined && !read.isExcess && read.firstMicros <= endMicros
    const key = isRead ? index.hsmKey(clusterId, handle) : undefined
    if (key === undefined) return
    const ref = { atMicros: inRegion(read.firstMicros), reference: referenceTo(log, number), by: read.user }
    const material = index.materialOf(key)
    reads.set(material, [...(reads.get(material) ?? []), { ...ref, clusterId, handle }].slice(0, EVIDENCE_MAX))
  }
  auditedUses(index, note)
  const read = await readAllUses(
    logs,
    (
      {
        minuteMicros,
        firstMicros = minuteMicros,
        lastMicros = firstMicros,
        clusterId,
        handle,
        user,
        program,
        script,
        operation,
        refusal,
      },
      number,
      _entry,
      log,
    ) => {
      if (operation === 'lost' || firstMicros > endMicros) return
      const ref = { atMicros: inRegion(firstMicros), reference: referenceTo(log, number), by: user }
      const key = index.hsmKey(clusterId, handle)
      const lastKnown = lastMicros > endMicros ? firstMicros : lastMicros
      // A count of release 0.3.0 has only the start of its minute, which may be before the key was created.
      const atMicros = Math.max(inRegion(lastKnown), key?.made?.atMicros ?? 0)
      if (refusal === undefined) note(key, { ...ref, atMicros, operation })
      if (program === MANAGEMENT_TOOL) return
      const account = accountOf(clusterId, user)
      if (!applications.has(account))
        applications.set(account, { ...ref, clusterId, program: programName({ program, script }) })
    },
    { request },
  )
  const { countedSinceMicros: since = Infinity, losses, broken } = read
  const isCounted = Number.isFinite(since) && since <= endMicros
  const gaps = losses.filter(({ fromMicros }) => fromMicros <= endMicros)
  // Only the HSM that wrapped a key has a record of that export.
  const unreadUntil = index.broken.flatMap(({ log, departure }) =>
    isOfHsms(log) ? [departure?.atMicros ?? Infinity] : [],
  )
  return {
    countedSinceMicros: isCounted ? inRegion(since) : undefined,
    wholeSinceMicros: isCounted
      ? Math.max(inRegion(Math.max(since, ...gaps.map(({ toMicros }) => toMicros))), ...unreadUntil)
      : Infinity,
    gaps: gapsOf(gaps, inRegion),
    // A read is stored before its answer, so an unclean stop loses none.
    lostReads: [...new Set(gaps.filter(({ isUncleanStop }) => isUncleanStop !== true).map(({ log }) => log))],
    readsSinceMicros: inRegion(read.requestsSinceMicros ?? Infinity),
    reads,
    last,
    applications,
    broken,
  }
}

/** The key's steps, preceded by its steps in other clusters before it was restored or replicated to this cluster. */
const lifeOf = (key: HsmKey, relatives: ReadonlyArray<HsmKey>): ReadonlyArray<HsmKeyStep> => {
  const cameAt = key.steps[0]?.atMicros ?? Infinity
  const before = relatives.flatMap((other) =>
    other === key ? [] : other.steps.filter(({ atMicros }) => atMicros < cameAt),
  )
  return [...before.sort((a, b) => a.atMicros - b.atMicros), ...key.steps]
}

type MaterialFacts = Pick<HsmKeyFacts, 'exports' | 'materialVersions'>

const materialFacts = (material: Material, { reads }: HsmUses): MaterialFacts => {
  const steps = material
    .flatMap(({ clusterId, handle, steps: own }) =>
      own.map((step) => ({ event: step.event, ref: { ...recordRefOf(step), clusterId, handle } })),
    )
    .sort((a, b) => a.ref.atMicros - b.ref.atMicros)
  const wraps = steps.flatMap(({ event, ref }) => (event._tag === 'Wrapped' ? { ...ref, under: event.under } : []))
  const versions = (material.length === 1 ? [] : steps).flatMap(({ event, ref }) =>
    'record' in event && event.record !== undefined ? { ...ref, mutable: event.record.mutable } : [],
  )
  const byFlags = Map.groupBy(versions, ({ mutable }) => JSON.stringify({ ...mutable, CKA_LABEL: '', CKA_ID: '' }))
  return {
    exports: [...(reads.get(material) ?? []), ...wraps],
    materialVersions: [...byFlags.values()].flatMap((same) => same.slice(0, 1)),
  }
}

const wasExposed = ({ steps }: HsmKey): boolean =>
  steps.some(
    ({ event }) => 'isExposed' in event || ('record' in event && event.record !== undefined && isExposed(event.record)),
  )

/**
 * The unwraps, by the material of the wrapping key, which is the public key of a pair. Logs up to 0.9.0 do not say whether a session key
 * was exposed, so only its exports show that.
 */
const unwrapsIn = (index: KeyIndex, factsOf: (material: Material) => MaterialFacts) => {
  const publicKeys = new Map<Material, HsmKey>()
  for (const key of index.hsmKeys) {
    const other = index.hsmKey(key.clusterId, key.otherHalf ?? 0)
    if (other !== undefined && isPublic(key)) publicKeys.set(index.materialOf(other), key)
  }
  const unwraps = new Map<Material, UnwrapRef[]>()
  for (const key of index.hsmKeys) {
    const { made, clusterId, steps } = key
    // A restored key inherits `made`, but has no such step.
    if (made?.event.how !== 'unwrap' || !steps.some(({ event }) => event._tag === 'Made')) continue
    const unwrapping = index.hsmKey(clusterId, made.event.through ?? 0)
    if (unwrapping === undefined) continue
    const wrapping = index.materialOf(publicKeys.get(index.materialOf(unwrapping)) ?? unwrapping)
    const material = index.materialOf(key)
    const { exports } = factsOf(material)
    // If the value is recognized as that of a wrapped key, that key has these exports itself.
    const isTraced = (exports.find(({ under }) => under !== undefined)?.atMicros ?? Infinity) < made.atMicros
    unwraps.getOrInsert(wrapping, []).push({
      ...recordRefOf(made),
      isExposed: (isTraced ? [key] : material).some(wasExposed),
      exports: isTraced ? [] : exports,
    })
  }
  return unwraps
}

/** Builds the facts of token keys. `hasHsms` is false if the cluster's keys exist only in a backup. */
export const hsmKeyFactsIn = (
  index: KeyIndex,
  uses: HsmUses,
): ((key: HsmKey, hasHsms: boolean) => HsmKeyFacts | undefined) => {
  const relatives = Map.groupBy(index.hsmKeys, ({ identity }) => identity)
  const byMaterial = new Map<Material, MaterialFacts>()
  const factsOf = (material: Material): MaterialFacts =>
    byMaterial.getOrInsertComputed(material, () => materialFacts(material, uses))
  const unwraps = unwrapsIn(index, factsOf)
  const ofOrigins = originExports(
    index,
    (material) => factsOf(material).exports,
    ({ under }) => under,
  )
  return (key, hasHsms) => {
    const { record, clusterId, handle, otherHalf, identity } = key
    if (record === undefined) return undefined
    const through = key.made?.event.through
    const unwrapping = [through, index.hsmKey(clusterId, through ?? 0)?.otherHalf]
    const material = index.materialOf(key)
    const life = lifeOf(key, relatives.get(identity) ?? [])
    const first = key.made ?? life[0]
    const made = first === undefined ? { atMicros: 0 } : recordRefOf(first)
    const versions = life.flatMap((step) =>
      'record' in step.event && step.event.record !== undefined
        ? [{ ...recordRefOf(step), mutable: step.event.record.mutable }]
        : [],
    )
    const mayHaveUnrecordedReads =
      made.atMicros < uses.readsSinceMicros && versions.some(({ mutable }) => isReadable(record, mutable))
    const how = key.made?.event.how
    return {
      clusterId,
      handle,
      otherHalf,
      label: labelOf(key),
      owner: record.owner,
      fixed: record.fixed,
      mutable: record.mutable,
      shares: record.shares,
      isDeleted: key.deletedAtMicros !== undefined || (hasHsms && key.holders.length === 0),
      made,
      origin: how === 'generate' ? undefined : how,
      versions: versions.length > 0 ? versions : [{ ...made, mutable: record.mutable }],
      ...factsOf(material),
      // Any unwrapped key has existed as a blob under its unwrapping key, so other blobs under that key are no evidence.
      originExports: ofOrigins(material).filter(({ under }) => under === undefined || !unwrapping.includes(under)),
      unwraps: unwraps.get(material) ?? [],
      lastUse: uses.last.get(material),
      hasAllUses: key.made !== undefined && made.atMicros >= uses.wholeSinceMicros && !mayHaveUnrecordedReads,
      kmsArn: index.kmsKeyOf(key)?.deletedAtMicros === undefined ? index.kmsKeyOf(key)?.key.arn : undefined,
    }
  }
}
