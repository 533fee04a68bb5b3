import { handleText, type KeyHandle } from '@hsmlab/domain'
import type { KeyOrigin } from '@hsmlab/domain/hsm'
import { brokenText, isoTimeText, type StampedKeyChange, type KeyEvent, type KeyLife } from '@hsmlab/audit'
import { textTable } from '../table.ts'

const CREATED: Readonly<Record<KeyOrigin['by'], string>> = {
  unwrap: 'unwrapped',
  derive: 'derived',
  import: 'imported',
  copy: 'copied',
}

const throughText = ({ by, through }: KeyOrigin): string =>
  by === 'import' ? '' : ` ${by === 'unwrap' ? 'under' : 'from'} ${handleText(through)}`

const supersededText = (superseded: ReadonlyArray<string>): string =>
  superseded.length === 0 ? '' : `; superseded: ${superseded.join(', ')}`

const changeText = (change: StampedKeyChange | undefined): string => {
  if (change === undefined) return 'from a session key to a token key'
  const shares = change.shares.map(({ username, isShared }) => `${isShared ? 'with' : 'not with'} ${username}`)
  return `${[...change.attributes, ...shares].join(', ')} at ${change.stamp}`
}

type Description = Readonly<{ what: string; detail: string }>

const descriptionOf = (event: KeyEvent): Description => {
  switch (event._tag) {
    case 'Generated': {
      const pair = event.otherHalf === undefined ? '' : `, one half of a pair with ${handleText(event.otherHalf)}`
      return { what: 'generated', detail: `by ${event.owner}${pair}` }
    }
    case 'Created':
      return { what: CREATED[event.origin.by], detail: `by ${event.owner}${throughText(event.origin)}` }
    case 'SessionKeyGenerated':
      return { what: 'generated', detail: event.isHalfOfPair ? 'one half of a pair of session keys' : 'session key' }
    case 'SessionKeyCreated':
      return { what: CREATED[event.origin.by], detail: `session key${throughText(event.origin)}` }
    case 'SessionKeyDestroyed':
      return { what: 'destroyed', detail: 'session key' }
    case 'Wrapped':
      return { what: 'wrapped', detail: `under ${handleText(event.under)}` }
    case 'CopiedOut':
      return { what: 'extracted', detail: 'for replication' }
    case 'Inserted': {
      const detail = `from ${event.source}, generation ${event.generation}${supersededText(event.superseded)}`
      return { what: 'inserted', detail }
    }
    case 'AttributesChanged':
    case 'SharesChanged': {
      const what = event._tag === 'SharesChanged' ? 'shared' : 'changed'
      return { what, detail: `${changeText(event.change)}${supersededText(event.superseded)}` }
    }
    case 'Deleted':
      return { what: 'deleted', detail: `from ${event.source}, generation ${event.generation}` }
    case 'CertificateStored':
      return { what: 'certificate stored', detail: `from ${event.source}, changed at ${event.changed}` }
    case 'CertificateDeleted':
      return { what: 'deleted', detail: `from ${event.source}` }
    case 'HsmZeroized':
      return { what: 'HSM zeroized', detail: 'with everything that was on it' }
  }
}

/** The output of `replay --key --json`. */
export const keyLifeJson = (handle: KeyHandle, { steps, broken }: KeyLife) => ({
  keyReference: handleText(handle),
  life: steps.map(({ event, ...step }) => ({ ...step, ...descriptionOf(event) })),
  broken,
})

export const keyLifeText = (handle: KeyHandle, { steps, broken }: KeyLife): string => {
  const rows = steps.map(({ atMicros, hsmId, position, event, reference }) => {
    const { what, detail } = descriptionOf(event)
    return [
      isoTimeText(atMicros),
      hsmId,
      `event ${position}`,
      what,
      detail,
      reference === undefined ? '' : `reference ${reference}`,
    ]
  })
  return [handleText(handle), textTable(rows, '  '), ...broken.map(brokenText)].join('\n')
}

/** The error for a key that no log mentions. */
export const keyUnknownText = (handle: KeyHandle, { broken }: KeyLife): string => {
  const reference = handleText(handle)
  return broken.length === 0
    ? `No HSM ever held a key ${reference}.`
    : `No readable log mentions a key ${reference}.\n${broken.map(brokenText).join('\n')}`
}
