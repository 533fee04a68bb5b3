import { handleText } from '@hsmlab/domain'
import type { KeyOrigin } from '@hsmlab/domain/hsm'
import type { KeyEvent, StampedKeyChange } from './key-event.ts'

export type KeyEventText = Readonly<{ what: string; detail: string }>

type KeyText = (handle: number) => string

const CREATED: Readonly<Record<KeyOrigin['by'], string>> = {
  unwrap: 'unwrapped',
  derive: 'derived',
  import: 'imported',
  copy: 'copied',
}

const throughText = ({ by, through }: KeyOrigin, keyText: KeyText): string =>
  by === 'import' ? '' : ` ${by === 'unwrap' ? 'under' : 'from'} ${keyText(through)}`

export const supersededText = (superseded: ReadonlyArray<string>): string =>
  superseded.length === 0 ? '' : `; superseded: ${superseded.join(', ')}`

const changeText = (change: StampedKeyChange | undefined): KeyEventText => {
  if (change === undefined) return { what: 'changed', detail: 'from a session key to a token key' }
  const { attributes, values, shares } = change
  const users = shares.map(({ username }) => username).join(', ')
  // One command either grants or revokes.
  if (shares[0]?.isShared === true) return { what: 'shared', detail: `with ${users}` }
  if (shares.length > 0) return { what: 'unshared', detail: `from ${users}` }
  return { what: 'changed', detail: attributes.map((name, index) => `${name} to ${values[index]}`).join(', ') }
}

/** The wording in the JSON of `replay --key`, which `events` shares for the changes that clients make. `keyText` names the other keys that take part. */
export const keyEventText = (event: KeyEvent, keyText: KeyText = handleText): KeyEventText => {
  switch (event._tag) {
    case 'Generated': {
      const pair = event.otherHalf === undefined ? '' : `, one half of a pair with ${keyText(event.otherHalf)}`
      return { what: 'generated', detail: `by ${event.owner}${pair}` }
    }
    case 'Created':
      return { what: CREATED[event.origin.by], detail: `by ${event.owner}${throughText(event.origin, keyText)}` }
    case 'SessionKeyGenerated':
      return { what: 'generated', detail: event.isHalfOfPair ? 'one half of a pair of session keys' : 'session key' }
    case 'SessionKeyCreated':
      return { what: CREATED[event.origin.by], detail: `session key${throughText(event.origin, keyText)}` }
    case 'SessionKeyDestroyed':
      return { what: 'destroyed', detail: 'session key' }
    case 'Wrapped':
      return { what: 'wrapped', detail: `under ${keyText(event.under)}` }
    case 'CopiedOut':
      return { what: 'extracted', detail: 'for replication' }
    case 'Inserted': {
      const detail = `from ${event.source}, generation ${event.generation}${supersededText(event.superseded)}`
      return { what: 'inserted', detail }
    }
    case 'AttributesChanged':
    case 'SharesChanged': {
      const { what, detail } = changeText(event.change)
      return { what, detail: `${detail}${supersededText(event.superseded)}` }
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
