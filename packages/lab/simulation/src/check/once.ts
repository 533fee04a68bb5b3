import { fromBase64, utf8Text } from '@hsmlab/base'
import type { HsmEvent, KeyRecord } from '@hsmlab/domain/hsm'
import type { HsmLogFacts } from './durability.ts'
import type { Violation } from './violation.ts'

/** The key that an event created, or the private key of a pair. Copies do not count. */
const madeBy = (event: HsmEvent): KeyRecord | undefined => {
  if (event.type === 'KeyGenerated' || event.type === 'KeyCreated') return event.record
  return event.type === 'KeyPairGenerated' ? event.privateRecord : undefined
}

const labelOf = ({ mutable }: KeyRecord): string => utf8Text(fromBase64(mutable.CKA_LABEL)) ?? ''

/** The client command that caused an event. */
const commandOf = (event: HsmEvent): string | undefined => {
  if (!('commandId' in event) || ('source' in event && event.source !== 'client')) return undefined
  return event.commandId
}

/** An HSM executes a command once. A duplicated frame or a retry adds no event. */
const checkCommands = ({ hsmId, facts }: HsmLogFacts): ReadonlyArray<Violation> => {
  const taken = new Set<string>()
  return facts.flatMap(({ event }): ReadonlyArray<Violation> => {
    const commandId = commandOf(event)
    if (commandId === undefined) return []
    if (taken.has(commandId)) return [{ promise: 'P1', what: `${hsmId} did ${event.type} of one command twice` }]
    taken.add(commandId)
    return []
  })
}

/** The cluster executes a command once. Each step gives its key a unique label, so a duplicate label reveals a second execution. */
const checkKeysCreatedOnce = (logs: ReadonlyArray<HsmLogFacts>): ReadonlyArray<Violation> => {
  const created = new Map<string, number>()
  for (const { facts } of logs) {
    for (const { event } of facts) {
      const record = madeBy(event)
      if (record === undefined) continue
      const label = labelOf(record)
      created.set(label, (created.get(label) ?? 0) + 1)
    }
  }
  return [...created].flatMap(([label, count]) =>
    count > 1 ? [{ promise: 'P1', what: `one command made ${label} ${count} times` }] : [],
  )
}

/** A certificate that was stored twice would appear under two handles. */
const checkCertificates = (logs: ReadonlyArray<HsmLogFacts>): ReadonlyArray<Violation> => {
  const handles = new Map<string, number>()
  return logs.flatMap(({ facts }) =>
    facts.flatMap(({ event }): ReadonlyArray<Violation> => {
      if (event.type !== 'CertificateStored') return []
      const { handle, certificate } = event.record
      const before = handles.get(certificate.CKA_SUBJECT) ?? handle
      handles.set(certificate.CKA_SUBJECT, handle)
      if (before === handle) return []
      const subject = utf8Text(fromBase64(certificate.CKA_SUBJECT)) ?? ''
      return [{ promise: 'P1', what: `one command stored the certificate ${subject} 2 times` }]
    }),
  )
}

export const checkOnce = (logs: ReadonlyArray<HsmLogFacts>): ReadonlyArray<Violation> => [
  ...checkKeysCreatedOnce(logs),
  ...checkCertificates(logs),
  ...logs.flatMap(checkCommands),
]
