import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import type { RequestSigner } from '@hsmlab/ports'
import { quickEngine } from '@hsmlab/crypto/testing'
import { seededRandom, virtualClock } from '@hsmlab/ports/memory'
import { openSessions } from '@hsmlab/aws-front'
import { iamAccess, readIamFile } from '@hsmlab/aws-front'

/** A fake signer that returns the secret key. The adapter's tests cover real signatures. */
const sign: RequestSigner = async ({ secretAccessKey }) => secretAccessKey.padEnd(64, '0')

const clock = virtualClock({ settle: async () => undefined })
const now = clock.wallMicros()
const dateAt = (minutes: number): string =>
  new Date(now / 1000 + minutes * 60_000).toISOString().replaceAll(/[-:]|\.\d+/g, '')

const iam = readIamFile(
  JSON.stringify({
    accounts: {
      '111122223333': {
        users: {
          alice: {
            accessKeys: [{ accessKeyId: 'AKIAEXAMPLE000000001', secretAccessKey: 'a1' }],
            policies: [{ Statement: { Effect: 'Allow', Action: 'cloudhsm:Describe*', Resource: '*' } }],
          },
        },
        roles: {
          deploy: {
            accessKeys: [{ accessKeyId: 'ASIAEXAMPLE000000001', secretAccessKey: 'b2', sessionToken: 'token' }],
            policies: [],
          },
        },
      },
    },
  }),
)
if (E.isLeft(iam)) throw new Error(iam.left)
const random = seededRandom(1)
const sessions = openSessions({ clock, random, engine: quickEngine({ random }) }, new Uint8Array(32))
const access = iamAccess({ clock, sign, sessions }, iam.right)

type SigningOptions = Readonly<{ key?: string; secret?: string; date?: string; signed?: string; token?: string }>

const authenticated = ({
  key = 'AKIAEXAMPLE000000001',
  secret = 'a1',
  date = dateAt(0),
  signed = 'host;x-amz-date',
  token,
}: SigningOptions) => {
  const scope = `Credential=${key}/${date.slice(0, 8)}/us-east-1/cloudhsm/aws4_request`
  const authorization = `AWS4-HMAC-SHA256 ${scope}, SignedHeaders=${signed}, Signature=${secret.padEnd(64, '0')}`
  const headers = { host: '127.0.0.1', 'x-amz-date': date, authorization, 'x-amz-security-token': token }
  return access.authenticate({ method: 'POST', path: '/', headers, body: new Uint8Array(0) }, 'cloudhsm')
}

for (const [what, asked, type, message] of [
  [
    'an unknown key',
    { key: 'AKIAEXAMPLE000000002' },
    'UnrecognizedClientException',
    /security token included in the request is invalid/,
  ],
  ['a wrong secret', { secret: 'ff' }, 'InvalidSignatureException', /request signature we calculated does not match/],
  [
    'a clock that is late',
    { date: dateAt(-6) },
    'InvalidSignatureException',
    /^Signature expired: \d{8}T\d{6}Z is now earlier than .* - 5 min\.\)$/,
  ],
  ['a clock that is early', { date: dateAt(6) }, 'InvalidSignatureException', /^Signature not yet current/],
  ['an unsigned host', { signed: 'x-amz-date' }, 'IncompleteSignatureException', /signed headers/],
  [
    'temporary credentials without their token',
    { key: 'ASIAEXAMPLE000000001', secret: 'b2' },
    'UnrecognizedClientException',
    /security token/,
  ],
] as const) {
  test(`${what} is refused as AWS refuses it`, async (t) => {
    const caller = await authenticated(asked)
    t.is(E.isLeft(caller) ? caller.left.code : 'accepted', type)
    t.regex(E.isLeft(caller) ? caller.left.message : '', message)
  })
}

test("a denied call gets AWS's access-denied message", async (t) => {
  const caller = await authenticated({})
  if (E.isLeft(caller)) return t.fail(caller.left.message)
  t.deepEqual(caller.right.accountRegion, { account: '111122223333', region: 'us-east-1' })
  t.is(caller.right.refusalOf({ action: 'cloudhsm:DescribeClusters', resource: '*' }), undefined)
  t.is(
    caller.right.refusalOf({ action: 'cloudhsm:CreateCluster', resource: '*' })?.message,
    'User: arn:aws:iam::111122223333:user/alice is not authorized to perform: cloudhsm:CreateCluster on resource: * because no identity-based policy allows the cloudhsm:CreateCluster action',
  )
})

test('a role is identified by the ARN of its session', async (t) => {
  const caller = await authenticated({ key: 'ASIAEXAMPLE000000001', secret: 'b2', token: 'token' })
  if (E.isLeft(caller)) return t.fail(caller.left.message)
  const refusal = caller.right.refusalOf({ action: 'cloudhsm:DescribeClusters', resource: '*' })
  t.regex(refusal?.message ?? '', /^User: arn:aws:sts::111122223333:assumed-role\/deploy\/hsmlab is not/)
})
