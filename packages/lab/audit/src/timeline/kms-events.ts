import type { KmsKeyHistory, KmsKeyStep } from '../keys/kms-keys.ts'
import type { NotableChange } from '../replay/notable-events.ts'
import { momentAtRegionTime, type TimeMove } from '../replay/moment.ts'
import type { LineEvent } from './event-line.ts'

const CHANGES: Readonly<Partial<Record<KmsKeyStep['event']['type'], string>>> = {
  KeyCreated: 'created',
  KeyDisabled: 'disabled',
  KeyEnabled: 'enabled',
  KeyDeletionScheduled: 'scheduled for deletion',
  KeyDeletionCancelled: 'no longer scheduled for deletion',
  KeyDeleted: 'deleted',
}

/** A deleted key keeps its last alias. An alias that has moved to another key is not used. */
const nameOf = ({ key, aliases, steps }: KmsKeyHistory): string => {
  const last = new Set<string>()
  for (const { event } of steps) {
    if (event.type === 'KeyDeleted') break
    if (event.type === 'AliasPointed') last.add(event.name)
    if (event.type === 'AliasLost') last.delete(event.name)
  }
  return aliases[0] ?? [...last][0] ?? key.keyId
}

/** Adds the changes of KMS keys to the events of the HSMs and the controller. A key in a key store is created once, under its KMS name. */
export const withKmsEvents = (
  line: ReadonlyArray<LineEvent>,
  keys: ReadonlyArray<KmsKeyHistory>,
  moves: ReadonlyArray<TimeMove>,
): ReadonlyArray<LineEvent> => {
  const backed = new Map(keys.map((each) => [each.key.backing?.handle, each]))
  const ofOthers = line.flatMap((event): ReadonlyArray<LineEvent> => {
    const { what } = event
    const owner = 'handle' in what ? backed.get(what.handle) : undefined
    if (owner === undefined) return [event]
    if (what._tag === 'KeyDeleted') return [{ ...event, what: { ...what, kmsName: nameOf(owner) } }]
    return what._tag === 'KeyMade' && what.label === owner.key.arn ? [] : [event]
  })
  const ofKms = keys.flatMap((history) => {
    const subject = { arn: history.key.arn, name: nameOf(history), clusterId: history.key.backing?.clusterId }
    return history.steps.flatMap(({ atMicros, event }): ReadonlyArray<LineEvent> => {
      const change = CHANGES[event.type]
      if (change === undefined) return []
      const what: NotableChange = { _tag: 'KmsKeyChanged', ...subject, change }
      return [{ atMicros: momentAtRegionTime(moves, atMicros).machineMicros, what, logs: ['kms'] }]
    })
  })
  return [...ofOthers, ...ofKms].sort((a, b) => a.atMicros - b.atMicros)
}
