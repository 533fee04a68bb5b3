import { createHmac } from 'node:crypto'
import * as E from 'fp-ts/lib/Either.js'
import { systemClock } from '@hsmlab/adapter-node'
import type { Access, Directory, Sessions } from '@hsmlab/aws-front'
import type { Iam, InternalAccessKey } from '@hsmlab/aws-front'
import { invariant } from '@hsmlab/base'
import { RegionKeys } from '@hsmlab/operator-api'
import type { Logger, Random } from '@hsmlab/ports'
import { READY_MADE } from '../ready-made/facts.ts'
import type { Service } from './service.ts'

const KEY_BYTES = 16

const hex = (random: Random): string => random.bytes(KEY_BYTES).toHex()

/** Generates a new access key at each start, so it needs no storage. */
export const drawOwnKey = (random: Random): InternalAccessKey => ({
  accessKeyId: `hsmlab_${hex(random)}`,
  secretAccessKey: hex(random),
})

/** The same key at each start, for a region that outlives the operator. Only those two know the region's root key. */
export const derivedOwnKey = ({ keys }: Readonly<{ keys: ReadonlyMap<Service, unknown> }>): InternalAccessKey => {
  const region = RegionKeys.decode([...keys].find(([service]) => service.hasEndpoint === true)?.[1])
  invariant(E.isRight(region), 'an instance has the keys of its region')
  const derive = (label: string): string =>
    createHmac('sha256', region.right.rootKey)
      .update(label)
      .digest('hex')
      .slice(0, 2 * KEY_BYTES)
  return { accessKeyId: `hsmlab_${derive('own access key id')}`, secretAccessKey: derive('own secret access key') }
}

/** The variable that passes hsmlab's own access key to the region. */
export const ownKeyVariable = (key: InternalAccessKey | undefined): Readonly<{ HSMLAB_OWN_KEY: string }> => ({
  HSMLAB_OWN_KEY: key === undefined ? '' : `${key.accessKeyId}:${key.secretAccessKey}`,
})

/** The code that verifies signatures is loaded only if IAM is enabled. */
export const openIam = async (
  iam: Iam,
  ownKey: InternalAccessKey | undefined,
  sessions: Sessions,
  created: Directory,
  logger: Logger,
): Promise<Access> => {
  const { iamAccess, warnOfKeys, withOwnKey } = await import('@hsmlab/aws-front')
  const { awsRequestSigner } = await import('@hsmlab/adapter-node/aws')
  for (const { account, kind, name, policies } of iam.people) {
    warnOfKeys(logger, `arn:aws:iam::${account}:${kind}/${name}`, policies.flat())
  }
  const known = ownKey === undefined ? iam : withOwnKey(iam, ownKey, READY_MADE.account)
  return iamAccess({ clock: systemClock, sign: awsRequestSigner, sessions }, known, created)
}
