import * as E from 'fp-ts/lib/Either.js'
import { type Access, type Input, openAccess, type Outcome, type Service, serviceCalls } from '@hsmlab/aws-front'
import type { CallWatch } from '@hsmlab/ports'
import { memoryLogger } from '@hsmlab/ports/memory'

type Shapes = Readonly<Record<string, Readonly<{ input: unknown; output: unknown }>>>

/** Under open access, an access key id of 12 digits selects that account. */
export type TestCredentials = Readonly<{ accessKeyId: string; sessionToken?: string | undefined; region?: string }>

export interface MemoryClient<Operations extends Shapes> {
  /** Resolves to the operation's output, and rejects with `Code: message` on an AWS error. */
  readonly call: <Name extends keyof Operations & string>(
    operation: Name,
    input: Operations[Name]['input'],
  ) => Promise<Operations[Name]['output']>
  /** Resolves to `Code: message` of the AWS error, or to `accepted`. */
  readonly refusal: <Name extends keyof Operations & string>(
    operation: Name,
    input: Operations[Name]['input'],
  ) => Promise<string>
}

/** Calls a service without HTTP. Permissions are checked as in the front; signatures and the model's constraints are not. */
export const memoryClient = <Operations extends Shapes>(
  service: Service,
  { accessKeyId, sessionToken, region = 'us-east-1' }: TestCredentials,
  access: Access = openAccess,
  watch?: CallWatch,
): MemoryClient<Operations> => {
  // Faults treat these calls as a program's, although they take the path of calls between services.
  const direct = watch && { ...watch, beginIndirect: watch.begin }
  const callService = serviceCalls({ logger: memoryLogger(), watch: direct }, () => [service])
  const send = async (operation: string, input: unknown): Promise<Outcome<Input>> => {
    const holder = access.holderOf({ accessKeyId, sessionToken, region }, { method: 'POST', path: '/', headers: {} })
    if (E.isLeft(holder)) return holder
    const call = { caller: holder.right.caller, requestId: 'test' }
    return callService(service.model.serviceId, operation, input as Input, call)
  }
  return {
    call: async (operation, input) => {
      const outcome = await send(operation, input)
      if (E.isLeft(outcome)) throw new Error(`${outcome.left.code}: ${outcome.left.message}`)
      return outcome.right
    },
    refusal: async (operation, input) => {
      const outcome = await send(operation, input)
      return E.isLeft(outcome) ? `${outcome.left.code}: ${outcome.left.message}` : 'accepted'
    },
  }
}
