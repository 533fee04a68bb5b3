import { handleText } from '@hsmlab/domain'
import { personText } from '../actions/person.ts'
import { timeText } from '../format.ts'
import { type HsmKey, labelOf } from '../keys/hsm-key.ts'
import type { KeyIndex } from '../keys/key-index.ts'
import { firstMicrosOf, type Material } from '../keys/material.ts'
import { referenceTo } from '../keys/reference.ts'
import { originExports, withOrigins } from '../keys/session-origins.ts'
import { readAllUses } from '../keys/uses.ts'
import type { Logs } from '../logs/log-source.ts'
import { momentAtMachineTime } from '../replay/moment.ts'
import type { Custody, KeyExport, KeyName } from './custody.ts'

const ORIGIN_EXPORTS_MAX = 20

export const keyNameOf = ({ hsmKey }: KeyIndex, clusterId: string, handle: number): KeyName => ({
  key: handleText(handle),
  label: labelOf({ record: hsmKey(clusterId, handle)?.record }),
})

/** The attributes of a session key are not logged. */
const mayBeReadable = ({ record }: HsmKey): boolean =>
  record === undefined ||
  (record.fixed.CKA_CLASS !== 'CKO_PUBLIC_KEY' && !record.fixed.CKA_SENSITIVE && !record.fixed.CKA_NEVER_EXTRACTABLE)

const wrapsOf = (index: KeyIndex, { clusterId, handle, steps }: HsmKey): ReadonlyArray<KeyExport> =>
  steps.flatMap(({ event, atMicros, reference, by = '' }) => {
    if (event._tag !== 'Wrapped') return []
    const wrappingKey = keyNameOf(index, clusterId, event.under)
    return { ...keyNameOf(index, clusterId, handle), clusterId, atMicros, reference, by, count: 1, wrappingKey }
  })

const originTexts = (exports: ReadonlyArray<KeyExport>): ReadonlyArray<string> => {
  if (exports.length === 0) return []
  const examples = exports.slice(0, ORIGIN_EXPORTS_MAX).map(({ key, by, wrappingKey, reference }) => {
    const name = [wrappingKey?.key, wrappingKey?.label && JSON.stringify(wrappingKey.label)].join(' ').trim()
    const how = wrappingKey === undefined ? 'read in the clear' : `wrapped under ${name}`
    return `It may have the value of ${key}, which ${personText(by)} ${how}, ${reference}.`
  })
  return [
    'The key may be any session key that was wrapped under its unwrapping key before. For all their exports, see: hsmlab audit report',
    ...examples,
  ]
}

/** Finds the exports of `materials`. The logs of key uses are read only if one of the keys could be read in the clear. */
export const exportsIn = async (
  logs: Logs,
  index: KeyIndex,
  materials: Iterable<Material>,
): Promise<(material: Material) => Pick<Custody, 'exports' | 'unknown'>> => {
  const inRegion = (machineMicros: number): number => momentAtMachineTime(index.moves, machineMicros).regionMicros
  const keys = [...withOrigins(index, materials)].flat()
  const reads = new Map<HsmKey | undefined, KeyExport[]>(keys.filter(mayBeReadable).map((key) => [key, []]))
  const { requestsSinceMicros, losses, broken } = await readAllUses(
    reads.size === 0 ? { ...logs, sources: [] } : logs,
    () => undefined,
    {
      request: (
        { clusterId, handle = 0, operation, refusal, isExcess, user: by, count, firstMicros },
        number,
        _entry,
        log,
      ) => {
        if (operation !== 'read in the clear' || refusal !== undefined || isExcess) return
        const read = { clusterId, atMicros: inRegion(firstMicros), reference: referenceTo(log, number), by, count }
        reads.get(index.hsmKey(clusterId, handle))?.push({ ...keyNameOf(index, clusterId, handle), ...read })
      },
    },
  )
  const unknownSince = (madeMicros: number): ReadonlyArray<string> => {
    if (broken.length > 0) return broken.map(({ log }) => `Reads in the clear: the log ${log} cannot be read.`)
    if (requestsSinceMicros === undefined) return ['Reads in the clear were not recorded.']
    const since = inRegion(requestsSinceMicros)
    return [
      ...(madeMicros < since ? [`Reads in the clear were not recorded before ${timeText(since)} (UTC).`] : []),
      // An unclean stop loses only counts of uses.
      ...losses
        .filter(({ toMicros, isUncleanStop }) => !isUncleanStop && inRegion(toMicros) >= madeMicros)
        .map(({ log }) => `Reads in the clear: the log ${log} has a gap.`),
    ]
  }
  const exportsOf = (material: Material): ReadonlyArray<KeyExport> =>
    material
      .flatMap((key) => [...wrapsOf(index, key), ...(reads.get(key) ?? [])])
      .sort((a, b) => a.atMicros - b.atMicros)
  const ofOrigins = originExports(index, exportsOf, ({ wrappingKey }) => wrappingKey && Number(wrappingKey.key))
  return (material) => ({
    exports: exportsOf(material),
    unknown: [
      ...(material.some(mayBeReadable) ? unknownSince(firstMicrosOf(material)) : []),
      ...originTexts([...new Set(material.map(index.materialOf))].flatMap(ofOrigins)),
    ],
  })
}
