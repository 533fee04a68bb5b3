import * as E from 'fp-ts/lib/Either.js'
import { membersOf, readXml, type ServiceModel, type Shape, shapeOf } from '@hsmlab/aws-front'
import type { RawAnswer } from '../../support/raw-aws.ts'

type Members = Readonly<Record<string, unknown>>

/** A structure in a response: the name of its shape, and the members that it has. */
export type Structure = Readonly<{ shape: string; members: ReadonlyArray<string> }>

/** S3 repeats any character of a key or marker as a reference, also those that XML 1.0 does not allow. The values do not matter here. */
const REFERENCE = /&#x?[\da-f]+;/gi

const documentOf = (model: ServiceModel, shape: Shape, body: string): Members => {
  if (body === '') return {}
  if (model.protocol.endsWith('json')) return JSON.parse(body) as Members
  const read = readXml({ model, refusesUnknown: false }, shape, Buffer.from(body.replaceAll(REFERENCE, '?')))
  if (E.isLeft(read)) throw new Error(`${read.left} ${body}`)
  return read.right as Members
}

const outputOf = (model: ServiceModel, operation: string, { headers, body }: RawAnswer): Members => {
  const { output = '', resultWrapper } = model.operations[operation] ?? {}
  const shape = shapeOf(model, output)
  if (resultWrapper !== undefined) {
    const wrapped: Shape = { type: 'structure', members: { [resultWrapper]: { shape: output } } }
    return (documentOf(model, wrapped, body)[resultWrapper] ?? {}) as Members
  }
  const outside = membersOf(shape).flatMap(([name, member]): ReadonlyArray<readonly [string, unknown]> => {
    if (member.location === 'header') return [[name, headers[(member.locationName ?? name).toLowerCase()]]]
    if (name !== shape.payload) return []
    const payload = shapeOf(model, member.shape)
    return [[name, payload.type === 'structure' ? documentOf(model, payload, body) : body]]
  })
  return { ...(shape.payload === undefined && documentOf(model, shape, body)), ...Object.fromEntries(outside) }
}

const structuresIn = (model: ServiceModel, name: string, value: unknown): ReadonlyArray<Structure> => {
  const shape = shapeOf(model, name)
  const { member: each } = shape
  if (each !== undefined) return [value].flat().flatMap((one) => structuresIn(model, each.shape, one))
  if (shape.type !== 'structure') return []
  const present = membersOf(shape).filter(([own]) => (value as Members)[own] !== undefined)
  return [
    { shape: name, members: present.map(([own]) => own) },
    ...present.flatMap(([own, member]) => structuresIn(model, member.shape, (value as Members)[own])),
  ]
}

/** All structures in a successful response, at any depth. */
export const structuresOf = (model: ServiceModel, operation: string, answer: RawAnswer): ReadonlyArray<Structure> => {
  const { output } = model.operations[operation] ?? {}
  return output === undefined ? [] : structuresIn(model, output, outputOf(model, operation, answer))
}
