import * as E from 'fp-ts/lib/Either.js'
import type { ClientMethods, EventOf, LocalError, ParamsOf, ResultOf } from '@hsmlab/operator-api'
import type { CommandContext } from '../command.ts'

type Methods = Omit<ClientMethods, 'clusters'>
type WithoutClusterId<Params> = Params extends unknown ? Omit<Params, 'clusterId'> : never

/** Calls the cluster of the context. Left: the error with its code. */
export const askForCode = <Name extends keyof Methods>(
  { client, clusterId }: CommandContext,
  method: Name,
  params: WithoutClusterId<ParamsOf<Methods[Name]>>,
  receive?: (event: EventOf<Methods[Name]>) => void,
): Promise<E.Either<LocalError, ResultOf<Methods[Name]>>> =>
  client.call(method, clusterId === undefined ? params : { ...params, clusterId }, receive)

/** Calls the cluster of the context. Left: the message for the output. */
export const ask = async <Name extends keyof Methods>(
  context: CommandContext,
  method: Name,
  params: WithoutClusterId<ParamsOf<Methods[Name]>>,
  receive?: (event: EventOf<Methods[Name]>) => void,
): Promise<E.Either<string, ResultOf<Methods[Name]>>> => {
  const answer = await askForCode(context, method, params, receive)
  return E.isLeft(answer) ? E.left(answer.left.message) : answer
}
