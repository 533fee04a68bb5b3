import { membersOf, type ServiceModel, type Shape, shapeOf } from '@hsmlab/aws-front'
import type { Value } from './wire.ts'

/** A request must satisfy the model before anything else is checked. Add a string here if none matches a new pattern. */
const TEXTS = [
  'one',
  'arn:aws:iam::000000000000:role/one',
  'arn:aws:cloudtrail:us-east-1:000000000000:eventdatastore/one',
  'rds.amazonaws.com',
  'https://proxy.example',
  '/kms/xks/v1',
  'com.amazonaws.vpce.us-east-1.vpce-svc-1',
  '000000000000',
  'A'.repeat(20),
  'A'.repeat(43),
]

const fits = ({ min = 0, max = Infinity, pattern = '.*' }: Shape, text: string): boolean =>
  text.length >= min && text.length <= max && new RegExp(`^(?:${pattern})$`).test(text)

/** A value with only the required members, and the member at `path`. That member is `leaf`, if one is given. */
export const sampleOf = (model: ServiceModel, name: string, path: ReadonlyArray<string> = [], leaf?: Value): Value => {
  const shape = shapeOf(model, name)
  if (shape.member !== undefined) return [sampleOf(model, shape.member.shape, path, leaf)]
  if (shape.value !== undefined) return { one: sampleOf(model, shape.value.shape, path, leaf) }
  if (shape.type === 'structure') {
    const entries = membersOf(shape).flatMap(([own, member]) => {
      if (own === path[0]) return [[own, sampleOf(model, member.shape, path.slice(1), leaf)] as const]
      return shape.required?.includes(own) ? [[own, sampleOf(model, member.shape)] as const] : []
    })
    // The query protocol cannot send an empty structure.
    const [first] = entries.length === 0 ? membersOf(shape) : []
    return Object.fromEntries(first ? [[first[0], sampleOf(model, first[1].shape)]] : entries)
  }
  if (leaf !== undefined) return leaf
  if (shape.type === 'string') return shape.enum?.[0] ?? TEXTS.find((text) => fits(shape, text)) ?? ''
  if (shape.type === 'timestamp' && model.protocol === 'rest-xml') return 'Thu, 01 Jan 2026 00:00:00 GMT'
  if (shape.type === 'blob') return Buffer.alloc(shape.min ?? 1).toString('base64')
  return shape.type === 'boolean' ? true : (shape.min ?? 1)
}
