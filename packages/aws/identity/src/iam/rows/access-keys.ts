import { keyIdOf, numberOf, type Refusal } from '@hsmlab/aws-front'
import { toBase64 } from '@hsmlab/base'
import { invalidInput, noSuchEntity, overQuota } from '../refusals.ts'
import { answer, changeOperation, done, eventOf, on, paginate, type Rows, type CallContext, targetIn } from '../row.ts'
import type { Entity } from '../state/state.ts'

const KEYS_MAX = 2
/** 40 characters of base64, as on AWS. */
const SECRET_BYTES = 30

const has = ({ keys }: Entity, wanted: string): boolean => keys.some(({ accessKeyId }) => accessKeyId === wanted)

const noSuchKey = (accessKeyId: string): Refusal =>
  noSuchEntity(`The Access Key with id ${accessKeyId} cannot be found.`)

const userWith = (accessKeyId: string, { catalog, account }: CallContext): Entity | undefined =>
  catalog.all(account, 'user').find((user) => has(user, accessKeyId))

export const accessKeyRows = (): Rows => ({
  CreateAccessKey: changeOperation('user', (user, _, { env, secrets, now }) => {
    if (user.keys.length >= KEYS_MAX) return overQuota('AccessKeysPerUser', KEYS_MAX)
    const accessKeyId = keyIdOf('AKIA', user.account, numberOf(env.random.bytes(8)))
    const secret = env.random.bytes(SECRET_BYTES)
    const sealedSecret = toBase64(secrets.seal(accessKeyId, secret))
    return answer(
      {
        AccessKey: {
          UserName: user.name,
          AccessKeyId: accessKeyId,
          Status: 'Active',
          SecretAccessKey: toBase64(secret),
          CreateDate: now,
        },
      },
      eventOf(user, { type: 'AccessKeyCreated', accessKeyId, sealedSecret, createdAt: now }),
    )
  }),
  ListAccessKeys: on('user', ({ name, keys }, input) =>
    paginate(
      input,
      keys,
      ({ accessKeyId }) => accessKeyId,
      (page) => ({
        AccessKeyMetadata: page.map(({ accessKeyId, isActive, createdAt }) => ({
          UserName: name,
          AccessKeyId: accessKeyId,
          Status: isActive ? ('Active' as const) : ('Inactive' as const),
          CreateDate: createdAt,
        })),
      }),
    ),
  ),
  UpdateAccessKey: changeOperation('user', (user, { AccessKeyId: accessKeyId, Status }) => {
    if (Status === 'Expired') return invalidInput('The status of an access key is Active or Inactive.')
    return has(user, accessKeyId)
      ? done(user, { type: 'AccessKeyUpdated', accessKeyId, isActive: Status === 'Active' })
      : noSuchKey(accessKeyId)
  }),
  DeleteAccessKey: changeOperation('user', (user, { AccessKeyId: accessKeyId }) =>
    has(user, accessKeyId) ? done(user, { type: 'AccessKeyDeleted', accessKeyId }) : noSuchKey(accessKeyId),
  ),
  // Tools call this to find the user of a key. hsmlab does not track when a key was used.
  GetAccessKeyLastUsed: {
    target: ({ AccessKeyId }, callContext) =>
      targetIn('user', { UserName: userWith(AccessKeyId, callContext)?.name }, callContext),
    decide: ({ AccessKeyId }, callContext) => {
      const user = userWith(AccessKeyId, callContext)
      return user === undefined
        ? noSuchKey(AccessKeyId)
        : answer({ UserName: user.name, AccessKeyLastUsed: { ServiceName: 'N/A', Region: 'N/A' } })
    },
  },
})
