import { type KeyObject, sign } from 'node:crypto'
import { toBase64 } from '@hsmlab/base'
import {
  type AuditHead,
  auditHeadStatement,
  type AuditRecord,
  chainAuditRecord,
  type ChainedAuditRecord,
  emptyAuditHead,
} from '@hsmlab/domain/hsm'
import type { HsmId } from '@hsmlab/domain'
import type { InstanceStatus } from '@hsmlab/operator-api'
import type { SignedAuditHead } from '@hsmlab/protocol'

export const first = 'hsm-aaaaaaaaaaa' as HsmId
export const second = 'hsm-bbbbbbbbbbb' as HsmId

const record = (hsmId: HsmId, sequence: number, timeMicros: number): AuditRecord => ({
  version: 1,
  hsmId,
  sequence,
  rebootCounter: 0x107,
  timeMicros,
  opcode: 'CN_LOGIN',
  session: 0x7014006,
  responseCode: 0,
  responseText: 'SUCCESS',
  logType: 'MGMT_USER_DETAILS_LOG',
  userName: 'alice',
  userType: 'CN_CRYPTO_USER',
})

const BEGIN = 1779008401250000

/** A log of logins, `step` microseconds apart. `change` makes other records of them. */
export const chainOf = (
  hsmId: HsmId,
  length: number,
  step: number,
  change: (record: AuditRecord) => AuditRecord = (same) => same,
) => {
  let head: AuditHead = emptyAuditHead(hsmId)
  const log: ChainedAuditRecord[] = []
  for (let sequence = 0; sequence < length; sequence += 1) {
    const next = chainAuditRecord(head, change(record(hsmId, sequence, BEGIN + sequence * step)))
    log.push(next.chained)
    head = next.head
  }
  return { log, head }
}

export const signedBy = (head: AuditHead, privateKey: KeyObject, publicKey: KeyObject): SignedAuditHead => ({
  head,
  identityKey: toBase64(publicKey.export({ format: 'der', type: 'spki' }).subarray(-32)),
  signature: toBase64(sign(null, Buffer.from(auditHeadStatement(head)), privateKey)),
})

const noClusters = { ...({} as InstanceStatus), version: '', pid: 1, dataDirectory: '', startedAtMicros: 0 }
/** Of an instance without clusters. */
export const status: InstanceStatus = { ...noClusters, controllerPosition: 0, keysInOneZone: 0, clusters: [] }
