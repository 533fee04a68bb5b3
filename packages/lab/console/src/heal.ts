import * as E from 'fp-ts/lib/Either.js'
import { signal } from '@preact/signals'
import type { FaultSource } from '@hsmlab/operator-api'
import type { Call } from './operator/http-calls.ts'

/** The error of the last heal request. */
export const healProblem = signal<string | undefined>(undefined)

export const heal = async (
  call: Call,
  faults: ReadonlyArray<Readonly<{ id: string; source?: FaultSource }>>,
): Promise<void> => {
  healProblem.value = undefined
  if (faults.some(({ source }) => source === 'docker'))
    healProblem.value = 'A scenario has injected this fault through Docker, and only that scenario can heal it.'
  for (const { id } of faults) {
    const done = await call('chaosHeal', { id, source: 'console' })
    // A fault may expire just before the click.
    if (E.isLeft(done) && done.left.code !== 'NothingToHeal') healProblem.value = done.left.message
  }
}
