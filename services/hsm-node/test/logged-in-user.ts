import type { ExecutionContext } from 'ava'
import { toBase64 } from '@hsmlab/base'
import type { KeyHandle } from '@hsmlab/domain'
import { rawChannel } from './raw-channel.ts'
import { realCluster } from './real-cluster.ts'

export const CERTIFICATE = { CKA_SUBJECT: toBase64(Uint8Array.of(1)), CKA_VALUE: toBase64(Uint8Array.of(2)) }

/** A cluster, and a session of `user1` on its first HSM. The cluster stops when the test ends. */
export const loggedInUser = async (t: ExecutionContext) => {
  const cluster = await realCluster()
  t.teardown(cluster.close)
  const raw = await rawChannel(cluster, 0)
  const session = await raw.loggedIn()
  const ask: typeof raw.json = (name, from, request) => cluster.settled(raw.json(name, from, request))
  const makeKey = async (template: object = {}, isToken = true): Promise<KeyHandle> => {
    const request = raw.aesRequest(isToken)
    return (await ask('generateKey', session, { ...request, template: { ...request.template, ...template } })).reply!
      .key.handle
  }
  return { cluster, raw, session, ask, makeKey, keys: () => cluster.hsms[0]!.describe().keys }
}
