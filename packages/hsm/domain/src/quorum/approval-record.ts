import { utf8Bytes } from '@hsmlab/base'
import type { Username } from '../identifiers.ts'
import type { QuorumService } from './quorum-service.ts'

/** What one HSM contributes to the `approval_data` of a token file. */
export type ApprovalRecord = Readonly<{
  service: QuorumService
  /** The token's serial number on this HSM. */
  serial: number
  /** Handle of the key that the token is for; 0 for the services of admins. */
  key: number
  nonce: Uint8Array
  requester: Username
  epochSeconds: number
}>

const APPROVAL_RECORD_SIZE = 80
export const APPROVAL_NONCE_SIZE = 16

/** The first two fields of a record. AWS's samples show 3 for `user` and 5 for `key-usage`. The other numbers are hsmlab's own. */
const SERVICE_NUMBERS: Readonly<Record<QuorumService, readonly [kind: number, number: number]>> = {
  user: [1, 3],
  quorum: [1, 4],
  cluster: [1, 7],
  'key-usage': [2, 5],
  'key-management': [2, 6],
}

const AT = { kind: 0, service: 2, serial: 4, key: 8, nonce: 16, requester: 32, time: 64 } as const

/** The record in the layout of the token files that AWS prints ("User management with quorum authentication enabled"). */
export const approvalRecord = ({
  service,
  serial,
  key,
  nonce,
  requester,
  epochSeconds,
}: ApprovalRecord): Uint8Array => {
  const bytes = new Uint8Array(APPROVAL_RECORD_SIZE)
  const view = new DataView(bytes.buffer)
  const [kind, number] = SERVICE_NUMBERS[service]
  view.setUint16(AT.kind, kind)
  view.setUint16(AT.service, number)
  view.setUint32(AT.serial, serial)
  view.setBigUint64(AT.key, BigInt(key))
  bytes.set(nonce, AT.nonce)
  bytes.set(utf8Bytes(requester), AT.requester)
  view.setBigUint64(AT.time, BigInt(epochSeconds))
  return bytes
}

/** Splits approval data into the records of all HSMs. Returns none for bytes that are not approval data. */
export const approvalRecords = (approvalData: Uint8Array): ReadonlyArray<Uint8Array> => {
  if (approvalData.length % APPROVAL_RECORD_SIZE !== 0) return []
  return Array.from({ length: approvalData.length / APPROVAL_RECORD_SIZE }, (_, i) =>
    approvalData.subarray(i * APPROVAL_RECORD_SIZE, (i + 1) * APPROVAL_RECORD_SIZE),
  )
}

/** The handle of the record's key, or 0 for an admin service. */
export const keyOfRecord = (record: Uint8Array): number =>
  Number(new DataView(record.buffer, record.byteOffset, record.byteLength).getBigUint64(AT.key))
