import * as t from 'io-ts'
import { invariant } from '@hsmlab/base'
import { AvailabilityZoneCodec, ClusterIdCodec, HsmIdCodec } from '@hsmlab/domain'
import type { FaultParam } from './fault-params.ts'

export type JsonSchema = Readonly<Record<string, unknown>>

/** The schema of one value of a fault. Places are plain text, because each cluster has its own. */
export const paramSchema = ({ kind, summary, range, pattern }: FaultParam): JsonSchema => {
  const description = summary
  if (kind === 'flag') return { type: 'boolean', description }
  if (kind === 'number') return { type: 'integer', minimum: range?.least, maximum: range?.most, description }
  if (kind === 'text') return { type: 'string', ...(pattern && { pattern: pattern.source }), description }
  return { anyOf: [{ type: 'string' }, { type: 'array', items: { type: 'string' }, minItems: 1 }], description }
}

const PLAIN = new Map<t.Any, string>([
  [t.string, 'string'],
  [t.number, 'number'],
  [t.boolean, 'boolean'],
  [t.UnknownRecord, 'object'],
  [AvailabilityZoneCodec, 'string'],
  [ClusterIdCodec, 'string'],
  [HsmIdCodec, 'string'],
])

type Member = Readonly<{ name: string; codec: t.Any; isRequired: boolean }>

const membersOf = (codec: t.Any): ReadonlyArray<Member> => {
  if (codec instanceof t.ExactType) return membersOf(codec.type as t.Any)
  if (codec instanceof t.IntersectionType) return (codec.types as t.Any[]).flatMap(membersOf)
  const isRequired = codec instanceof t.InterfaceType
  invariant(isRequired || codec instanceof t.PartialType, `the codec ${codec.name} has a JSON schema`)
  const { props } = codec as t.InterfaceType<t.Props>
  return Object.entries(props).map(([name, member]) => ({ name, codec: member, isRequired }))
}

/** The JSON schema of a codec's output. `inner` returns the schemas of its members and items. Throws for an unknown kind of codec. */
export const codecSchema = (codec: t.Any, inner: (codec: t.Any) => JsonSchema): JsonSchema => {
  const type = PLAIN.get(codec)
  if (type !== undefined) return { type }
  if (codec instanceof t.ReadonlyArrayType) return { type: 'array', items: inner(codec.type as t.Any) }
  if (codec instanceof t.KeyofType) return { type: 'string', enum: Object.keys(codec.keys as object) }
  if (codec instanceof t.LiteralType) return { const: codec.value as unknown }
  if (codec instanceof t.UnionType) return { anyOf: (codec.types as t.Any[]).map(inner) }
  const members = membersOf(codec)
  const required = members.filter(({ isRequired }) => isRequired).map(({ name }) => name)
  return {
    type: 'object',
    properties: Object.fromEntries(members.map((member) => [member.name, inner(member.codec)])),
    ...(required.length > 0 && { required }),
  }
}
