import { timeText } from '@hsmlab/audit'
import { isoTime, visible } from '@hsmlab/base'
import {
  type Cell,
  type Exercise,
  isOwnInstance,
  preparation,
  type Progress,
  type Responsibility,
  SERVICES,
} from '@hsmlab/learn'
import type { InstanceStatus } from '@hsmlab/operator-api'
import { type Colour, verbatim } from '../colour.ts'
import { textTable } from '../table.ts'

const indented = (text: string, indent: string): string => text.replaceAll(/^/gm, indent)

/** All exercises with their progress. */
export const listText = (all: ReadonlyArray<Progress>, colour: Colour): string => {
  const rows = all.map(({ exercise: { name, title, steps }, done }) => {
    const isDone = done.length === steps.length
    return [isDone ? colour.good('✓') : '○', name, `${done.length} of ${steps.length}`, title]
  })
  const next = all.find(({ exercise, done }) => done.length < exercise.steps.length)
  const hint = next === undefined ? 'You have done all exercises.' : `Continue with: hsmlab learn ${next.exercise.name}`
  return `${textTable(rows)}\n\n${hint}`
}

/** Introduces the exercise, and explains how to reach its instance from a browser and a shell. */
export const introText = (exercise: Exercise, status: InstanceStatus, colour: Colour): string => {
  // The command follows this instance, even if the exercise would otherwise start its own.
  const { own: _own, ...here } = exercise
  const { text, command } = preparation(here, status.dataDirectory)
  const page = status.console === undefined ? '' : `Watch the cluster at ${status.console}\n`
  return `${colour.strong(exercise.title)}\n${exercise.about}\n${page}\n${text}\n${indented(command, '    ')}\n\n`
}

/** Formats the completed steps, except the first `before` steps, which were already printed. */
export const doneText = ({ exercise, done }: Progress, before: number, colour: Colour): string =>
  done
    .slice(before)
    .map(({ atMicros, note }, i) => {
      const title = exercise.steps[before + i]?.title ?? ''
      return `${colour.good('✓')} ${timeText(atMicros)}  ${title}  ${colour.faint(visible(note))}\n`
    })
    .join('')

/** Formats the next step. Its commands get no `--data`, because their shell has the instance's variables, and is in another folder. */
export const nextText = ({ exercise, done }: Progress, dataDirectory: string, colour: Colour): string => {
  const step = exercise.steps[done.length]
  if (step === undefined) {
    const own = ' Stop their cluster in the shell of the commands, and close that shell: hsmlab down'
    return `\nAll steps are done.${isOwnInstance(exercise, dataDirectory) ? own : ''}\n`
  }
  const look =
    step.look === undefined ? '' : `  ${colour.faint('Then look:')}\n${indented(verbatim(step.look), '    ')}\n`
  return `\n○ ${colour.strong(step.title)}\n  ${step.text}\n${indented(verbatim(step.command), '    ')}\n${look}\n`
}

export const progressJson = ({ exercise, done }: Progress) => ({
  name: exercise.name,
  title: exercise.title,
  done: done.length,
  steps: exercise.steps.map(({ title, command }, i) => {
    const step = done[i]
    return { title, command, ...(step !== undefined && { doneAt: isoTime(step.atMicros), note: step.note }) }
  }),
})

/** The console shows each party as a badge. In plain text, a colon separates it from its duty. */
const cellText = (cell: Cell, colour: Colour): string => {
  const isPath = cell.some(({ text }) => text === '→')
  const separatorOf = ({ by }: Cell[number]): string => (by === undefined ? ': ' : '; ')
  return cell
    .map(
      (piece, index) =>
        (index === 0 ? '' : isPath ? ' ' : separatorOf(piece)) +
        (piece.by === 'you' ? colour.strong(piece.text) : piece.text),
    )
    .join('')
}

/** Compares the services in one block for each responsibility. */
export const responsibilitiesText = (rows: ReadonlyArray<Responsibility>, colour: Colour): string =>
  rows
    .map(({ title, figure, cloudHsm, keyStore, kms }) => {
      const cells = [cloudHsm, keyStore, kms].map((cell, index) => [
        SERVICES[index]?.name ?? '',
        cellText(cell, colour),
      ])
      return `${title}\n${textTable([...cells, ['In this instance', figure].map(colour.faint)], '  ')}`
    })
    .join('\n\n')
