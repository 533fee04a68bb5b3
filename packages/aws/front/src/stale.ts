import type { StaleAccess } from '@hsmlab/ports'
import type { Ask } from './access/access.ts'
import type { Input } from './protocols/protocol.ts'
import { actionOf } from './service-model.ts'
import { type Call, isRefusal, type Service } from './service.ts'

type Asks = ReadonlyArray<Ask>

/** An operation and its call, as they see one state. */
export type CallView = Readonly<{ row: Service['rows'][string]; call: Call }>

export type StaleView = CallView &
  Readonly<{
    /** For a call that both states allow: whether its result differs. It gets the permissions needed in each state. */
    differs?: ((old: Asks, current: Asks) => boolean | Promise<boolean>) | undefined
  }>

/**
 * A change that `hsmlab chaos aws --stale` hides. Returns the view of a call before the change, or `undefined` if the change cannot affect
 * the call. An operation that writes must keep the `run` of `current`, so that its decision sees the real state.
 */
export type HiddenChange = (action: string, input: Input, current: CallView) => StaleView | undefined

/** By operation. The function is called before the operation runs, and its result after the operation has succeeded. */
export type StaleChanges = Readonly<
  Record<string, (input: Input, call: Call) => (output: Input) => HiddenChange | undefined>
>

/** The view of an operation that has no effect, and can therefore run in both states to compare the results. */
export const readingView = (input: Input, old: CallView, current: CallView): StaleView => {
  const resultOf = async ({ row, call }: CallView, allowed: Asks): Promise<string> =>
    JSON.stringify(await row.run(input, { ...call, allowed }))
  return { ...old, differs: async (was, is) => (await resultOf(old, was)) !== (await resultOf(current, is)) }
}

/** The permissions of an allowed call, or else the reason for its refusal. */
const authorize = async (action: string, input: Input, { row, call }: CallView): Promise<Asks | string> => {
  const asks = (await row.asks?.(input, call)) ?? [{ action, resource: '*' }]
  if (isRefusal(asks)) return asks.code
  return asks.some((ask) => call.caller.refusalOf(ask) !== undefined) ? 'denied' : asks
}

/** Returns the view before the newest hidden change on which the call's result depends, and counts that read. */
export const viewOfCall = async (
  { hidden }: StaleAccess,
  { model }: Service,
  operation: string,
  input: Input,
  current: CallView,
): Promise<CallView> => {
  const action = actionOf(model, operation)
  for (const { change, see } of hidden) {
    const old = (change as HiddenChange)(action, input, current)
    if (old === undefined) continue
    const [was, is] = [await authorize(action, input, old), await authorize(action, input, current)]
    const differs = typeof was === 'string' || typeof is === 'string' ? was !== is : await old.differs?.(was, is)
    if (differs === true && see()) return old
  }
  return current
}
