import type { Ending } from '@hsmlab/aws-kit'
import { workOn } from './due.ts'
import { evolveKms } from './evolve.ts'
import type { KmsState } from './state.ts'

/** Applies the deletions to `state` in order, because the waiting period of a primary key starts when its last replica is deleted. */
export function* kmsEndingBy(state: KmsState, untilMicros: number): Generator<Ending> {
  const aliases = [...state.aliases.values()]
  const dueWork = () => [...state.keys.values()].flatMap(workOn).filter(({ at }) => at <= untilMicros)
  const ending = (kind: Ending['kind'], id: string): Ending => ({
    kind,
    id,
    name: aliases.flatMap(({ keyArn, name }) => (keyArn === id ? name : [])).join(', '),
  })
  for (const arn of new Set(dueWork().flatMap((due) => (due.do === 'expire' ? due.key.arn : []))))
    yield ending('key-material', arn)
  for (;;) {
    const deletions = dueWork().filter((due) => due.do === 'delete')
    if (deletions.length === 0) return
    for (const {
      at,
      key: { arn },
    } of deletions.toSorted((a, b) => a.at - b.at)) {
      yield ending('kms-key', arn)
      evolveKms(state, { at, event: { type: 'KeyDeleted', arn } })
    }
  }
}
