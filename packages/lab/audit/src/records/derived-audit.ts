import type { HsmId } from '@hsmlab/domain'
import {
  type AuditCursor,
  type AuditHead,
  auditOf,
  chainAuditRecord,
  emptyAuditHead,
  firstAuditCursor,
  type HsmFact,
} from '@hsmlab/domain/hsm'
import type { Problem } from '@hsmlab/operator-api'
import { HASHES } from '../hashes.ts'
import type { AuditResults } from './kept-audit.ts'

type Chain = {
  wraps: number
  records: number
  isOverdue?: boolean
  cursor: AuditCursor
  head: AuditHead
  readonly collected: number
  readonly signedUpTo: number
}

export interface DerivedAudit {
  /** Receives the facts of each HSM's log in order. */
  readonly watch: (hsmId: string, fact: HsmFact) => void
  /** `records` counts the facts, and `uncollected` their audit records that the sink lacks. `isOverdue`: the log had already ended when the sink was asked. */
  readonly resultOf: (hsmId: string) => Readonly<{
    records: number
    wraps: number
    uncollected: number
    isOverdue: boolean
    problem: Problem | undefined
  }>
}

/** Derives the audit records from the HSMs' own logs, as the audit sink did, and compares them with the heads that the HSMs have signed. */
export const derivedAudit = ({
  verdicts,
  heads,
  checkpoints,
  askedAtMicros = Infinity,
}: AuditResults): DerivedAudit => {
  const chains = new Map<string, Chain>()
  const startChain = (hsmId: string): Chain => {
    const { records: collected = 0, signedUpTo = 0 } = verdicts.find((each) => each.hsmId === hsmId) ?? {}
    const chain = {
      wraps: 0,
      records: 0,
      cursor: firstAuditCursor,
      head: emptyAuditHead(hsmId as HsmId),
      collected,
      signedUpTo,
    }
    chains.set(hsmId, chain)
    return chain
  }
  return {
    watch: (hsmId, fact) => {
      const chain = chains.get(hsmId) ?? startChain(hsmId)
      const { cursor, records } = auditOf(chain.cursor, fact)
      for (const record of records)
        if (chain.head.length < chain.signedUpTo)
          chain.head = chainAuditRecord(chain.head, record, HASHES.primitives.sha256).head
      if (cursor.sequence > chain.collected) chain.isOverdue = fact.at < askedAtMicros
      chain.cursor = cursor
      chain.records += 1
      if (fact.event.type === 'KeyWrapped') chain.wraps += 1
    },
    resultOf: (hsmId) => {
      const {
        records,
        wraps,
        cursor,
        head,
        collected,
        signedUpTo,
        isOverdue = false,
      } = chains.get(hsmId) ?? startChain(hsmId)
      const signed = heads.find((each) => each.head.hsmId === hsmId && each.head.length === signedUpTo)?.head ?? head
      const needed = Math.max(signedUpTo, checkpoints?.get(hsmId) ?? 0)
      const witness = needed > signedUpTo ? 'of its checkpoint in audit-log' : 'that this HSM has signed'
      const message = `The log of ${hsmId} does not have the ${needed} audit records ${witness}.`
      const problem =
        signed.hash === head.hash && cursor.sequence >= needed ? undefined : { code: 'LogDamaged', message }
      return { records, wraps, uncollected: Math.max(0, cursor.sequence - collected), isOverdue, problem }
    },
  }
}
