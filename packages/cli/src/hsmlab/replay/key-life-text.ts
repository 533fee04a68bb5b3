import { handleText, type KeyHandle } from '@hsmlab/domain'
import {
  incompleteTexts,
  isoTimeText,
  type KeyEvent,
  type KeyEventText,
  keyEventText,
  type KeyLife,
  pointText,
  supersededText,
} from '@hsmlab/audit'
import { textTable } from '../table.ts'

/** Programs may parse the JSON of a change, so it has the stamp and the wording of the first release. */
const jsonText = (event: KeyEvent): KeyEventText => {
  if (!('change' in event) || event.change === undefined) return keyEventText(event)
  const { attributes, shares, stamp } = event.change
  const users = shares.map(({ username, isShared }) => `${isShared ? 'with' : 'not with'} ${username}`)
  return {
    what: event._tag === 'SharesChanged' ? 'shared' : 'changed',
    detail: `${[...attributes, ...users].join(', ')} at ${stamp}${supersededText(event.superseded)}`,
  }
}

/** The output of `replay --key --json`. */
export const keyLifeJson = (handle: KeyHandle, { steps, broken }: KeyLife) => ({
  keyReference: handleText(handle),
  life: steps.map(({ event, ...step }) => ({
    ...step,
    point: pointText(step.hsmId, step.position + 1),
    ...jsonText(event),
  })),
  broken,
})

export const keyLifeText = (handle: KeyHandle, { steps, broken }: KeyLife): string => {
  const rows = steps.map(({ atMicros, hsmId, position, event, reference }) => {
    const { what, detail } = keyEventText(event)
    const referenceText = reference === undefined ? '' : `reference ${reference}`
    return [isoTimeText(atMicros), pointText(hsmId, position + 1), what, detail, referenceText]
  })
  return [handleText(handle), textTable(rows, '  '), ...incompleteTexts(broken)].join('\n')
}

/** The error for a key that no log mentions. */
export const keyUnknownText = (handle: KeyHandle, { broken }: KeyLife): string => {
  const reference = handleText(handle)
  return broken.length === 0
    ? `No HSM ever held a key ${reference}.`
    : `No readable log mentions a key ${reference}.\n${incompleteTexts(broken).join('\n')}`
}
