import { type ServiceModel, shapeOf } from '../service-model.ts'

/** The member of an operation's input that is read while the client sends it. */
export const streamingMember = (model: ServiceModel, operation: string): string | undefined => {
  const input = model.operations[operation]?.input
  if (input === undefined) return undefined
  const { payload, members = {} } = shapeOf(model, input)
  const member = payload === undefined ? undefined : members[payload]
  if (member === undefined) return undefined
  return member.streaming === true || shapeOf(model, member.shape).streaming === true ? payload : undefined
}
