import * as E from 'fp-ts/lib/Either.js'
import { computed, signal } from '@preact/signals'
import type { FaultSource } from '@hsmlab/operator-api'
import { connection, faults } from './live.ts'
import type { Call } from './operator/http-calls.ts'

const OF_DOCKER = 'A scenario has injected this fault through Docker, and only that scenario can heal it.'

const failure = signal<Readonly<{ id: string; message: string }> | undefined>(undefined)
connection.subscribe(() => (failure.value = undefined))

/** The error of the last heal request, until its fault ends or the connection changes. */
export const healProblem = computed(() => {
  const isActive = faults.value.some(({ id, endedMicros }) => id === failure.value?.id && endedMicros === undefined)
  return isActive && connection.value === 'live' ? failure.value?.message : undefined
})

export const heal = async (
  call: Call,
  chosen: ReadonlyArray<Readonly<{ id: string; source?: FaultSource }>>,
): Promise<void> => {
  failure.value = undefined
  for (const { id, source } of chosen) {
    if (source === 'docker') failure.value = { id, message: OF_DOCKER }
    const done = await call('chaosHeal', { id, source: 'console' })
    // A fault may expire just before the click.
    if (E.isLeft(done) && done.left.code !== 'NothingToHeal') failure.value = { id, message: done.left.message }
  }
}
