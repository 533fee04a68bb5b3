import { computed } from '@preact/signals'
import type { ProgramTraffic } from '@hsmlab/operator-api'
import { status } from './live.ts'
import { nameOfAwsProgram, nameOfPrograms, type Second, secondsOf } from './rates.ts'
import { isLive } from './time.ts'

/** The client proxy uses these names for its own calls. */
const isOwn = ({ name }: ProgramTraffic): boolean => name === 'slot' || name === 'door'

export type ProgramsView = ProgramTraffic & Readonly<{ seconds: ReadonlyArray<Second> }>

/** Programs that are logged in now, or whose calls this page has seen. */
export const programsInView = computed<ReadonlyArray<ProgramsView>>(() =>
  (status.value?.programs ?? [])
    .filter((program) => !isOwn(program))
    .map((program) => ({ ...program, seconds: secondsOf(nameOfPrograms(program)) }))
    .filter(
      ({ count, username, seconds }) =>
        (isLive.value && count > 0 && username !== undefined) ||
        seconds.some(({ calls, failed }) => calls + failed > 0),
    ),
)

/** The calls of all programs together. */
export const programSeconds = computed<ReadonlyArray<Second>>(() => {
  const sums = new Map<number, Second>()
  const ofAws = (status.value?.awsPrograms ?? []).flatMap((each) => secondsOf(nameOfAwsProgram(each)))
  for (const { atMicros, calls, failed } of [...programsInView.value.flatMap(({ seconds }) => seconds), ...ofAws]) {
    const sum = sums.get(atMicros)
    sums.set(atMicros, { atMicros, calls: calls + (sum?.calls ?? 0), failed: failed + (sum?.failed ?? 0) })
  }
  return [...sums.values()].sort((a, b) => a.atMicros - b.atMicros)
})
