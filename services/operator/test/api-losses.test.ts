import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import type { ControlMethods, LocalHandlers, Loss, Problem } from '@hsmlab/operator-api'
import { apiOperations } from '../src/api/operations.ts'
import { HSM_A } from './support/memory-operator.ts'

const BACKUP: Loss = { kind: 'backup', id: 'backup-aaaaaaaaaaa' }
const REQUESTS = [
  ['injectFault', { fault: 'tamper', hsm: HSM_A }],
  ['forwardClock', { millis: 1000 }],
] as const

for (const [operation, body] of REQUESTS) {
  const send = async (forecast: E.Either<Problem, Readonly<{ losses: ReadonlyArray<Loss> }>>, more: object = {}) => {
    let isDone = false
    const act = async () => E.right({ isDone: (isDone = true) })
    const foresee = async () => forecast
    const handlers = { faultLosses: foresee, clockLosses: foresee, chaosInject: act, clockForward: act }
    const result = await apiOperations(handlers as unknown as LocalHandlers<ControlMethods>, async () => E.right('{}'))[
      operation
    ]({
      ...body,
      ...more,
    })
    return { isDone, ...(E.isLeft(result) && result.left) }
  }

  test(`${operation} needs "confirm" only if it has losses, or its forecast fails`, async (t) => {
    const losing = E.right({ losses: [BACKUP] })
    t.deepEqual(await send(E.right({ losses: [] })), { isDone: true })
    t.deepEqual(await send(losing, { confirm: true }), { isDone: true })
    for (const more of [{}, { confirm: false }]) {
      const refused = await send(losing, more)
      t.like(refused, { isDone: false, code: 'NotConfirmed', losses: [BACKUP] })
      t.regex(refused.message ?? '', /destroys:\n {2}backup "backup-a+"\nNothing was changed\. Add "confirm":true/)
    }
    t.like(await send(losing, { confirm: 'no' }), { isDone: false, code: 'InvalidArgument' })
    t.like(await send(E.left({ code: 'ServiceAway', message: 'No answer.' })), {
      isDone: false,
      losses: [{ kind: 'unchecked', reason: 'No answer.' }],
    })
  })
}
