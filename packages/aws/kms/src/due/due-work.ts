import * as E from 'fp-ts/lib/Either.js'
import { type DueTasks, groupOf } from '@hsmlab/aws-kit'
import { causedBy } from '@hsmlab/event-store'
import { change, decided, type Kms } from '../kms.ts'
import { drawnMaterial, rotationEvents } from '../keys/rotation.ts'
import { deletionEvent } from '../trail.ts'
import { type Due, nextWorkOn } from '../state/due.ts'
import type { KmsState } from '../state/state.ts'

const nextIn = ({ keys, indexes }: KmsState): Due | undefined => {
  const [arn = ''] = groupOf(indexes.keysByDueDate, '').values()
  const key = keys.get(arn)
  return key && nextWorkOn(key)
}

/** Performs one scheduled task and returns a message about it, or `undefined` if the change could not be logged. */
const perform = async (kms: Kms, due: Due): Promise<string | undefined> => {
  const { arn, backing } = due.key
  switch (due.do) {
    case 'delete': {
      // KMS tries only once, so the backing key may remain in the HSMs ("Deleting KMS keys from a CloudHSM key store").
      const isRemoved = backing === undefined || (await kms.stores.destroyBackingKey(due.key))
      let isDone = false
      await kms.recordEvent(deletionEvent(due.key, isRemoved), async (cause) => {
        isDone = E.isRight(await change(causedBy(kms, cause), () => decided([{ type: 'KeyDeleted', arn }], undefined)))
        return isDone
      })
      const rest = isRemoved ? '.' : ', but its backing key is still in the HSMs.'
      return isDone ? `${arn} was deleted${rest}` : undefined
    }
    case 'rotate': {
      const material = await drawnMaterial(kms, due.key)
      const done = await change(kms, (state) =>
        decided(rotationEvents(state, due.key, material, 'AUTOMATIC'), undefined),
      )
      return E.isRight(done) ? `${arn} was rotated.` : undefined
    }
    case 'expire': {
      const { materialId } = due
      const done = await change(kms, () => decided([{ type: 'KeyMaterialExpired', arn, materialId }], undefined))
      return E.isRight(done) ? `The imported key material of ${arn} has expired.` : undefined
    }
  }
}

/** The scheduled tasks of KMS: key deletion, automatic rotation and expiry of imported material. */
export const kmsDueTasks = (kms: Kms): DueTasks => ({
  nextDue: () => nextIn(kms.log.state())?.at,
  run: async () => {
    const done: string[] = []
    for (;;) {
      const due = nextIn(kms.log.state())
      // A backing key is destroyed only when its deletion can be recorded.
      if (due === undefined || due.at > kms.now() || kms.log.trouble()?.kind === 'not-writable') return done
      const sentence = (await kms.log.settled()) ? await perform(kms, due) : undefined
      if (sentence === undefined) return done
      done.push(sentence)
    }
  },
})
