import { type NatsServer, startNatsServer } from '@hsmlab/adapter-nats/testing'
import type { ExecutionContext } from 'ava'
import { type Owner, startInstance, type PermanentInstance, type Arguments } from './instance.ts'
import { requireTool } from './tools.ts'

/** Starts a real NATS server for one test. Returns `undefined` if none is installed. */
export const startNats = async (
  t: ExecutionContext,
  syncInterval = 'always',
  owner: Owner = t,
): Promise<NatsServer | undefined> => {
  const binary = requireTool(t, 'nats-server')
  if (binary === undefined) return undefined
  const server = await startNatsServer({ binary, syncInterval })
  owner.teardown(server.stop)
  return server
}

/** The README's options of `hsmlab up` for a NATS server on non-default ports. */
export const overNats = ({ url, monitor }: NatsServer): Arguments => ['--nats', url, '--nats-monitor', monitor]

export type NatsInstance = PermanentInstance & Readonly<{ server: NatsServer }>

const startFor = async (owner: Owner, t: ExecutionContext, args: Arguments): Promise<NatsInstance | undefined> => {
  const server = await startNats(t, 'always', owner)
  return (
    server && { ...(await startInstance(owner, { permanent: true, args: [...overNats(server), ...args] })), server }
  )
}

/** Starts an instance with its own NATS server. */
export const startOverNats = (t: ExecutionContext, ...args: Arguments): Promise<NatsInstance | undefined> =>
  startFor(t, t, args)

/** Like `startOverNats`, once for all serial tests of `owner`. */
export const shareOverNats = (owner: Owner): ((t: ExecutionContext) => Promise<NatsInstance | undefined>) => {
  let instance: NatsInstance | undefined
  return async (t) => (instance ??= await startFor(owner, t, []))
}
