import * as E from 'fp-ts/lib/Either.js'
import { type Call, type Caller, type Outcome } from '@hsmlab/aws-front'
import type { AccountRegion } from '@hsmlab/domain/cluster'
import { createKeyRow } from '../keys/create-key.ts'
import { aliasArn } from '../keys/find-key.ts'
import { change, decided, type Kms } from '../kms.ts'
import { CLUSTER_UNREACHABLE, type ReadyMadeEnv, readyMadeStore } from '../stores/ready-made-store.ts'
import { aliasPointed } from './alias-pointed.ts'

/** The alias that works right after startup, without any setup. */
export const READY_MADE_ALIAS = 'alias/hsmlab'

const callerIn = ({ account, region }: AccountRegion): Caller => ({
  accountRegion: { account, region },
  identity: { account, kind: 'root', name: 'root' },
  isTemporary: false,
  refusalOf: () => undefined,
})

/** Creates the key of `alias/hsmlab` in the HSMs of the ready-made cluster, when the alias is first used. */
export const makeReadyMadeKey = async (kms: Kms, env: ReadyMadeEnv, asked: AccountRegion): Promise<Outcome<void>> => {
  const cluster = await env.readyMade()
  if (cluster === 'unreachable') return E.left(CLUSTER_UNREACHABLE)
  const isThere = cluster?.accountRegion.account === asked.account && cluster.accountRegion.region === asked.region
  // Outside the account and Region of that cluster, this is an ordinary alias.
  if (cluster === undefined || !isThere) return E.right(undefined)
  const storeId = await readyMadeStore(kms, env, cluster)
  if (E.isLeft(storeId)) {
    const message = `The key of ${READY_MADE_ALIAS} cannot be created: ${storeId.left.reason?.cause ?? storeId.left.message} See docs/guides/kms.md.`
    return E.left({ ...storeId.left, message })
  }
  const call: Call = { caller: callerIn(asked), requestId: 'alias/hsmlab' }
  const input = {
    Origin: 'AWS_CLOUDHSM',
    CustomKeyStoreId: storeId.right,
    Description: 'Made at the first use of alias/hsmlab',
  } as const
  const created = await createKeyRow(kms).run(input, call)
  if (E.isLeft(created)) return created
  const arn = created.right.KeyMetadata?.Arn ?? ''
  return change(kms, ({ aliases }) =>
    decided(
      aliases.has(aliasArn(asked, READY_MADE_ALIAS)) ? [] : [aliasPointed(asked, READY_MADE_ALIAS, arn)],
      undefined,
    ),
  )
}
