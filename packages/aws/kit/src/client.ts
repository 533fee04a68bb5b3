import type { Call, CallService, Input, Outcome } from '@hsmlab/aws-front'
import { invariant } from '@hsmlab/base'
import type { Operations as KmsOperations } from './kms/model.ts'

type Shapes = Readonly<Record<string, Readonly<{ input: Input; output: unknown }>>>

/** Calls the operations of another service, with the inputs and outputs of that service's model. */
export type Client<Operations extends Shapes, Context = Call> = <Name extends keyof Operations & string>(
  operation: Name,
  input: Operations[Name]['input'],
  context: Context,
) => Promise<Outcome<Operations[Name]['output']>>

/** Gives `send` the types of a model. `send` must reach the service whose table has the same `Operations`. */
export const typedClient = <Operations extends Shapes, Context = Call>(
  send: (operation: string, input: Input, context: Context) => Promise<Outcome<Input>>,
): Client<Operations, Context> => send

export type KmsClient = Client<KmsOperations>

export const kmsClient = (callService: CallService): KmsClient =>
  typedClient<KmsOperations>((operation, input, call) => callService('KMS', operation, input, call))

/** Unwraps a member that every successful response has, although AWS's models mark it as optional. Throws if it is missing. */
export const present = <Value>(member: Value | undefined): Value => {
  invariant(member !== undefined, 'the answer of the other service has this member')
  return member
}
