import { timeText } from '@hsmlab/audit'
import { visible } from '@hsmlab/base'
import { handleText } from '@hsmlab/domain'
import type { CallStep, RecordedCall } from '@hsmlab/operator-api'
import type { Colour } from '../colour.ts'
import { textTable } from '../table.ts'

const BAR = 30
const PLACES = { program: 'program', proxy: 'client proxy', link: 'link', hsm: 'HSM' } as const
const KINDS = { usual: 'usual', 'asked-again': 'asked another HSM', refused: 'refused' } as const

const microsText = (micros: number): string =>
  micros.toLocaleString('en', { minimumFractionDigits: 1, maximumFractionDigits: 1 })

/** Draws a bar that shows the step's position within the duration of the call. */
const barOf = ({ fromMicros, toMicros }: CallStep, micros: number): string => {
  const at = (time: number): number => Math.round((time / Math.max(micros, 1)) * BAR)
  const from = Math.min(at(fromMicros), BAR - 1)
  return ' '.repeat(from) + '█'.repeat(Math.max(1, at(toMicros) - from))
}

const keyText = (handle: number): string => `key ${handleText(handle)}`

/** Formats one call, with a line for each step. */
export const callText = (call: RecordedCall, colour: Colour): string => {
  const { kind, name, atMicros, micros, summary, steps, program, username, mechanism, keyHandle, code } = call
  const by = username === undefined ? undefined : `by ${visible(username)}`
  const about = [mechanism, keyHandle === undefined ? undefined : keyText(keyHandle), by, program]
  const kindText = kind === 'refused' ? colour.bad(`${KINDS[kind]}: ${code ?? ''}`) : KINDS[kind]
  const title = [colour.strong(name), timeText(atMicros), `${microsText(micros)} µs`, kindText, ...about]
  const figures = steps.map(({ fromMicros, toMicros }) => microsText(toMicros - fromMicros))
  const width = Math.max(2, ...figures.map(({ length }) => length))
  const rows = steps.map((step, i) => [
    PLACES[step.place],
    (figures[i] ?? '').padStart(width),
    barOf(step, micros).padEnd(BAR),
    step.failure === undefined ? step.text : colour.bad(`${step.text}: ${step.failure}`),
  ])
  const heads = ['WHERE', 'µs'.padStart(width), '', 'WHAT HAPPENS'].map(colour.faint)
  return `${title.flatMap((part) => part ?? []).join('  ')}\n${visible(summary)}\n${textTable([heads, ...rows], '  ')}\n`
}
