import { sha256 } from '@noble/hashes/sha2.js'
import { Base64Codec, fromBase64, utf8Text } from '@hsmlab/base'
import { commonNameOf } from '@hsmlab/crypto'
import { handleText } from '@hsmlab/domain'
import type { CertificateRecord, HsmEvent, TrustAnchor } from '@hsmlab/domain/hsm'
import { pemBlocks } from '@hsmlab/user-files'
import { labelText } from '../keys/hsm-key.ts'

/** References count these events in an HSM's log, so the list must not get an event that released logs contain. */
const TYPES = [
  'TrustAnchorRegistered',
  'TrustAnchorDeregistered',
  'MtlsLevelSet',
  'QuorumKeyRegistered',
  'TokenTimeoutsSet',
  'CertificateStored',
  'CertificateDeleted',
] as const

type ChangeEvent = Extract<HsmEvent, { type: (typeof TYPES)[number] }>

/** `stamp` is set if it identifies the change on all HSMs. */
type Description = Readonly<{ what: string; detail: string; stamp?: string }>

/** Whether this is a client's change for which CloudHSM has no audit record. */
export const isUnauditedChange = (event: HsmEvent): event is ChangeEvent =>
  TYPES.some((type) => type === event.type) && (!('source' in event) || event.source === 'client')

const digestText = (der: Uint8Array): string => `SHA-256 ${sha256(der).toHex()}`

const certificateText = (base64: string): string => {
  if (!Base64Codec.is(base64)) return 'an unreadable certificate'
  const der = fromBase64(base64)
  const bytes = commonNameOf(der)
  const name = bytes && utf8Text(bytes)
  return name === undefined ? digestText(der) : `CN=${name}, ${digestText(der)}`
}

const anchorText = ({ reference, certificate }: TrustAnchor): string => {
  const chain = pemBlocks(certificate).filter(({ label }) => label === 'CERTIFICATE')
  return [`reference ${reference}`, ...chain.map(({ base64 }) => certificateText(base64))].join(', ')
}

const objectText = ({ handle, certificate: { CKA_LABEL: label, CKA_VALUE } }: CertificateRecord): string =>
  `${handleText(handle)}${label === undefined ? '' : ` ${JSON.stringify(labelText(label))}`}, ${certificateText(CKA_VALUE)}`

/** Receives all events of one HSM in order, and describes the unaudited changes. `index` counts them from 0. */
export type ChangeFollower = (event: HsmEvent) => (Description & Readonly<{ index: number }>) | undefined

export const unauditedChanges = (): ChangeFollower => {
  const anchors = new Map<number, TrustAnchor>()
  const certificates = new Map<number, CertificateRecord>()
  let count = 0

  const describe = (event: ChangeEvent): Description => {
    switch (event.type) {
      case 'TrustAnchorRegistered':
        return { what: 'registered a trust anchor', detail: anchorText(event.anchor) }
      case 'TrustAnchorDeregistered': {
        const { reference } = event
        return {
          what: 'deregistered a trust anchor',
          detail: anchorText(anchors.get(reference) ?? { reference, certificate: '' }),
        }
      }
      case 'MtlsLevelSet':
        return { what: 'set the mTLS enforcement', detail: `to ${event.level}` }
      case 'QuorumKeyRegistered':
        return { what: 'registered a quorum key', detail: digestText(fromBase64(event.publicKey)) }
      case 'TokenTimeoutsSet': {
        const { generated, approved } = event.timeouts
        return { what: 'set the token timeouts', detail: `generated ${generated} s, approved ${approved} s` }
      }
      case 'CertificateStored': {
        const { record } = event
        const what = certificates.has(record.handle) ? 'changed a certificate' : 'stored a certificate'
        return { what, detail: objectText(record), stamp: `${record.handle} ${record.changed}` }
      }
      case 'CertificateDeleted': {
        const { handle } = event.tombstone
        const record = certificates.get(handle)
        return {
          what: 'deleted a certificate',
          detail: record ? objectText(record) : handleText(handle),
          stamp: `${handle}`,
        }
      }
    }
  }

  return (event) => {
    const change = isUnauditedChange(event) ? { ...describe(event), index: count++ } : undefined
    if (event.type === 'CertificateStored') certificates.set(event.record.handle, event.record)
    if (event.type === 'TrustAnchorRegistered') anchors.set(event.anchor.reference, event.anchor)
    if (event.type === 'MtlsPolicyRestored') for (const each of event.policy.anchors) anchors.set(each.reference, each)
    return change
  }
}
