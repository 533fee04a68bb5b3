import type { Fact } from '@hsmlab/event-sourcing'
import type { KmsEvent } from './events.ts'
import type { KmsState } from './state.ts'

/** The key ARNs or key store ids that an event concerns. */
const subjectsOf = (event: KmsEvent): ReadonlyArray<string> => {
  if ('arn' in event) return [event.arn]
  if ('keyArn' in event) return [event.keyArn]
  if ('uses' in event) return event.uses.map(({ arn }) => arn)
  return 'storeId' in event ? [event.storeId] : []
}

/** The event fields that a key's history displays. Encrypted material and policies are omitted. */
const DETAIL_FIELDS = [
  'spec',
  'usage',
  'origin',
  'description',
  'name',
  'days',
  'rotation',
  'grantee',
  'grantId',
  'materialId',
] as const

/** An entry of a key's history, without encrypted material. Returns `undefined` if the event concerns another key. */
export const kmsStepOf = (
  { event }: Fact<KmsEvent>,
  arn: string,
): Readonly<{ what: string; detail: string }> | undefined => {
  if (!subjectsOf(event).includes(arn)) return undefined
  const members = event as unknown as Readonly<Record<string, unknown>>
  const details = DETAIL_FIELDS.flatMap((name) => {
    const value = members[name]
    return typeof value === 'string' || typeof value === 'number' ? [`${name} ${value}`] : []
  })
  const used = 'uses' in event ? event.uses.filter((use) => use.arn === arn).map(({ operation }) => operation) : []
  return { what: event.type, detail: [...details, ...used].join(', ') }
}

/** Resolves a key ARN, key id or alias to the key's ARN. A deleted key is found only by its ARN. */
export const kmsKeyNamed = ({ keys, aliases }: KmsState, text: string): string | undefined => {
  if (text.startsWith('arn:')) return aliases.get(text)?.keyArn ?? text
  const alias = [...aliases.values()].find(({ name }) => name === text)
  return alias?.keyArn ?? [...keys.values()].find(({ keyId }) => keyId === text)?.arn
}
