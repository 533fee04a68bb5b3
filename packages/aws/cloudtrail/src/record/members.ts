import {
  type Input,
  longDate,
  membersOf,
  type Micros,
  type Service,
  type ServiceModel,
  shapeOf,
  type TrailObject,
} from '@hsmlab/aws-front'
import type { Json } from '@hsmlab/base'

/** `AWSAccountId` is `aWSAccountId`. */
const lowerFirst = (name: string): string => name.charAt(0).toLowerCase() + name.slice(1)

type Model = Pick<ServiceModel, 'shapes'>
type SecretMembers = ReadonlySet<string>
const NOTHING: SecretMembers = new Set()

/** Blobs, and members that AWS's model marks as sensitive, are never logged. */
const loggedValue = (model: Model, shapeName: string, value: unknown, hidden: SecretMembers): Json | undefined => {
  if (value === undefined || value === null) return undefined
  const shape = shapeOf(model, shapeName)
  if (shape.sensitive === true || shape.streaming === true) return undefined
  switch (shape.type) {
    case 'blob':
      return undefined
    case 'timestamp':
      return longDate(value as Micros)
    case 'structure':
      return structure(model, shapeName, value as Input, hidden)
    case 'list': {
      const element = shape.member?.shape
      if (element === undefined) return undefined
      return (value as ReadonlyArray<unknown>).flatMap((each) => loggedValue(model, element, each, hidden) ?? [])
    }
    case 'map': {
      const entry = shape.value?.shape
      if (entry === undefined) return undefined
      return Object.fromEntries(
        Object.entries(value).flatMap(([key, each]) => {
          const one = loggedValue(model, entry, each, hidden)
          return one === undefined ? [] : [[key, one]]
        }),
      )
    }
    default:
      return value as Json
  }
}

const structure = (model: Model, shapeName: string, value: Input, hidden: SecretMembers): TrailObject => {
  const members: Record<string, Json> = {}
  for (const [name, member] of membersOf(shapeOf(model, shapeName))) {
    if (hidden.has(name) || member.streaming === true) continue
    const one = loggedValue(model, member.shape, value[name], hidden)
    if (one !== undefined) members[lowerFirst(name)] = one
  }
  return members
}

const hiddenBy = new WeakMap<object, SecretMembers>()

const hiddenIn = ({ rows }: Service, operation: string): SecretMembers => {
  const hides = rows[operation]?.hides
  if (hides === undefined) return NOTHING
  return hiddenBy.getOrInsertComputed(hides, () => new Set(hides))
}

/**
 * The input or output of a call as CloudTrail writes it: names in lowerCamelCase, without the members that the operation's row hides.
 * Returns `null` if no member remains.
 */
export const loggedMembers = (
  service: Service,
  operation: string,
  half: 'input' | 'output',
  value: Input | undefined,
): TrailObject | null => {
  const shapeName = service.model.operations[operation]?.[half]
  if (value === undefined || shapeName === undefined) return null
  const members = structure(service.model, shapeName, value, hiddenIn(service, operation))
  for (const _ in members) return members
  return null
}
