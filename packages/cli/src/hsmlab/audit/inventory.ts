import { randomUUID } from 'node:crypto'
import * as E from 'fp-ts/lib/Either.js'
import { packageVersion, type InstanceAddress } from '@hsmlab/adapter-node/local'
import {
  incompleteTexts,
  clockNotes,
  gapNotes,
  inventory,
  type Inventory,
  inventoryCycloneDx,
  type InventoryKey,
  failsView,
  resetNotes,
  secondText,
} from '@hsmlab/audit'
import { countText, visible } from '@hsmlab/base'
import { movedClock } from '../moved-clock.ts'
import { EXIT, type Outcome, lazyResult } from '../outcome.ts'
import type { Context } from '../program/context.ts'
import { momentText } from '../replay/moment-text.ts'
import { placeOf } from '../replay/place.ts'
import { titledTable } from '../table.ts'
import { whileReading } from './reading.ts'
import { checkDocument, type DocumentFlag, withDocument } from './with-document.ts'

export type InventoryFlags = Readonly<{ at?: string; cyclonedx?: DocumentFlag }>

const COLUMNS = ['NAME', 'TYPE', 'ALGORITHM', 'BITS', 'QUANTUM', 'AGE', 'OWNER', 'LAST USE', 'KEY']

const rowOf = ({ name, type, algorithm, ageDays, owner, lastUse, hasAllUses, id, state }: InventoryKey) => [
  visible(name),
  type.replace('-key', ''),
  algorithm.name,
  String(algorithm.bits),
  algorithm.isQuantumVulnerable ? 'breaks' : '-',
  `${ageDays}d`,
  owner,
  lastUse === undefined ? (hasAllUses ? 'never' : 'unknown') : secondText(lastUse.atMicros),
  state === 'Enabled' ? id : `${id} (${state})`,
]

const inventoryText = ({
  keys,
  broken,
  usesCountedSinceMicros: since,
  aheadMicros,
  resets,
  gaps,
}: Inventory): string => {
  const vulnerable = keys.filter(({ algorithm }) => algorithm.isQuantumVulnerable).length
  const counted = since === undefined ? 'were not counted in this history' : `are counted since ${secondText(since)}`
  return [
    ...(keys.length === 0 ? [] : [titledTable([COLUMNS, ...keys.map(rowOf)]), '']),
    ...incompleteTexts(broken),
    ...gapNotes({ gaps }),
    ...clockNotes({ aheadMicros }),
    ...resetNotes({ resets }),
    ...(keys.some(({ hasAllUses }) => !hasAllUses) ? [`Uses by PKCS#11 ${counted}.`] : []),
    keys.length === 0 ? 'No keys.' : `${countText(keys.length, 'key')}. A quantum computer would break ${vulnerable}.`,
  ].join('\n')
}

/** Implements `hsmlab audit inventory`. */
export const auditInventory = async (
  instance: InstanceAddress,
  flags: InventoryFlags,
  { io, warn }: Context,
): Promise<Outcome> => {
  const replaceable = await checkDocument(flags.cyclonedx, 'cyclonedx')
  if (E.isLeft(replaceable)) return replaceable
  const at = flags.at === undefined ? E.right(undefined) : await placeOf(instance, flags.at)
  if (E.isLeft(at)) return at
  const found = await whileReading(io.errors, (progress) => inventory(instance, { at: at.right, progress }))
  if (E.isLeft(found)) return found
  const listed = { ...found.right, ...(await movedClock(instance)).json }
  if (flags.cyclonedx === true || flags.cyclonedx === '-') clockNotes(listed).forEach(warn)
  const exit = listed.broken.some(failsView) ? EXIT.failed : EXIT.done
  return withDocument(
    lazyResult(
      () => listed,
      () => `${flags.at === undefined ? '' : `${momentText(listed)}\n\n`}${inventoryText(listed)}`,
      exit,
    ),
    flags.cyclonedx,
    'cyclonedx',
    () => inventoryCycloneDx(listed, { version: packageVersion(), uuid: randomUUID() }),
  )
}
