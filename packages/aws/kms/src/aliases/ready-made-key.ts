import * as E from 'fp-ts/lib/Either.js'
import { type Outcome, requestId } from '@hsmlab/aws-front'
import type { AccountRegion } from '@hsmlab/domain/cluster'
import { defaultPolicy } from '../access/key-policy.ts'
import { keyCreated } from '../keys/create-key.ts'
import { aliasArn, keyArn } from '../keys/find-key.ts'
import { change, decided, type Kms } from '../kms.ts'
import { cannotReach } from '../stores/backing-key.ts'
import { CLUSTER_UNREACHABLE, type ReadyMadeEnv, readyMadeStore } from '../stores/ready-made-store.ts'
import { aliasPointed } from './alias-pointed.ts'

/** The alias that works right after startup, without any setup. */
export const READY_MADE_ALIAS = 'alias/hsmlab'

/** Creates the key of `alias/hsmlab` in the HSMs of the ready-made cluster, when the alias is first used. One HSM is enough. */
export const makeReadyMadeKey = async (kms: Kms, env: ReadyMadeEnv, asked: AccountRegion): Promise<Outcome<void>> => {
  const cluster = await env.readyMade()
  if (cluster === 'unreachable') return E.left(CLUSTER_UNREACHABLE)
  const isThere = cluster?.accountRegion.account === asked.account && cluster.accountRegion.region === asked.region
  // Outside the account and Region of that cluster, this is an ordinary alias.
  if (cluster === undefined || !isThere) return E.right(undefined)
  const storeId = await readyMadeStore(kms, env, cluster)
  if (E.isLeft(storeId)) {
    // An outage looks as it does for a key that exists.
    if (storeId === cannotReach) return storeId
    const message = `The key of ${READY_MADE_ALIAS} cannot be created: ${storeId.left.reason?.cause ?? storeId.left.message} See docs/aws/kms.md.`
    return E.left({ ...storeId.left, message })
  }
  const keyId = requestId(kms.env.random)
  const arn = keyArn(asked, keyId)
  const backing = await kms.stores.makeBackingKey(asked, storeId.right, arn, { hsmZones: 0 })
  if (E.isLeft(backing)) return backing
  const created = keyCreated(asked, {
    keyId,
    spec: 'SYMMETRIC_DEFAULT',
    usage: 'ENCRYPT_DECRYPT',
    origin: 'AWS_CLOUDHSM',
    manager: 'CUSTOMER',
    description: 'Made at the first use of alias/hsmlab',
    policy: defaultPolicy(asked.account, asked.region),
    tags: [],
    backing: backing.right,
  })
  return change(kms, ({ aliases }) =>
    decided(
      aliases.has(aliasArn(asked, READY_MADE_ALIAS)) ? [] : [created, aliasPointed(asked, READY_MADE_ALIAS, arn)],
      undefined,
    ),
  )
}
