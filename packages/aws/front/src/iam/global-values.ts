import type { AccountRegion } from '@hsmlab/domain/cluster'
import { type ConditionValues, iamRegionOf, partitionOf, tagValues } from '@hsmlab/policy'
import type { HttpHead } from '@hsmlab/ports'
import type { Ask } from '../access/access.ts'
import { writeTimestamp } from '../codec/timestamps.ts'
import type { Signer } from './signer.ts'

const PRINCIPAL_TYPES = { root: 'Account', user: 'User', role: 'AssumedRole', federated: 'FederatedUser' } as const

/** The time, source address and user agent of a request. */
export type Occasion = Readonly<{
  nowMicros?: number | undefined
  sourceIp?: string | undefined
  userAgent: string | undefined
  referer?: string | undefined
}>

export const occasionOf = ({ sourceIp, headers }: HttpHead, nowMicros?: number): Occasion => ({
  nowMicros,
  sourceIp,
  userAgent: headers['user-agent'],
  referer: headers['referer'],
})

/** The caller's identity, with the policies of the user or role. */
export type Holder = Pick<Signer, 'identity' | 'grantor' | 'policies' | 'tags' | 'session'> &
  Readonly<{ isTemporary?: boolean; userId?: () => string; sealMessage?: (text: string) => string }>

const nowOf = (occasion: Occasion, { clock }: Ask): number | undefined => occasion.nowMicros ?? clock?.wallMicros()

const dateOf = (micros: number | undefined): string | undefined =>
  micros === undefined ? undefined : String(writeTimestamp(micros, 'iso8601'))

const secondsOf = (micros: number): number => Math.floor(micros / 1_000_000)

/** The global condition keys about the caller. For a role session, `principalArn` is the ARN of the role. */
export const principalValues = (
  holder: Holder,
  principalArn: string,
  occasion: Occasion,
  ask: Ask,
): ConditionValues => {
  const { identity, tags = [], session, isTemporary = false, userId } = holder
  const { account, kind, name } = identity
  if (kind === 'service') {
    return {
      'aws:PrincipalIsAWSService': true,
      'aws:PrincipalServiceName': name,
      'aws:PrincipalServiceNamesList': name,
    }
  }
  const {
    issuedAtMicros,
    hasMfa = false,
    mfaAtMicros = issuedAtMicros,
    sourceIdentity,
    tags: sessionTags = [],
  } = session ?? {}
  const now = nowOf(occasion, ask)
  return {
    'aws:PrincipalAccount': account,
    'aws:PrincipalArn': principalArn,
    'aws:PrincipalType': PRINCIPAL_TYPES[kind],
    'aws:PrincipalIsAWSService': false,
    'aws:userid': userId?.(),
    'aws:username': kind === 'user' ? name : undefined,
    'aws:SourceIdentity': sourceIdentity,
    'aws:TokenIssueTime': dateOf(issuedAtMicros),
    'aws:MultiFactorAuthPresent': isTemporary ? hasMfa : undefined,
    'aws:MultiFactorAuthAge':
      hasMfa && now !== undefined && mfaAtMicros !== undefined ? secondsOf(now - mfaAtMicros) : undefined,
    // A session tag overrides the tag of the user or role.
    ...tagValues('aws:PrincipalTag/', [...tags, ...sessionTags]),
  }
}

/** The global condition keys about the request and its resource. */
export const requestValues = ({ account, region }: AccountRegion, occasion: Occasion, ask: Ask): ConditionValues => {
  const { resourceTags, requestTags = [], tagKeys = [], calledVia, policies } = ask
  const now = nowOf(occasion, ask)
  return {
    'aws:CurrentTime': dateOf(now),
    'aws:EpochTime': now === undefined ? undefined : secondsOf(now),
    // A dual-stack socket reports IPv4 addresses as IPv4-mapped IPv6 addresses (RFC 4291 §2.5.5.2).
    'aws:SourceIp': occasion.sourceIp?.replace(/^::ffff:(?=\d+\.)/, ''),
    'aws:UserAgent': occasion.userAgent,
    'aws:Referer': occasion.referer,
    // The local endpoint uses plain HTTP. Many policies deny requests without TLS, and would otherwise deny everything.
    'aws:SecureTransport': true,
    // iam:PassRole is not a call to IAM. The service that receives the role checks it in its own Region.
    'aws:RequestedRegion': /^iam:(?!PassRole$)/.test(ask.action) ? iamRegionOf(partitionOf(region)) : region,
    'aws:ResourceAccount': policies?.resource?.account ?? account,
    'aws:TagKeys': [...requestTags.map(({ key }) => key), ...tagKeys],
    ...tagValues('aws:RequestTag/', requestTags),
    ...tagValues('aws:ResourceTag/', resourceTags),
    // Calls that a service makes on behalf of the caller ("Forward access sessions").
    'aws:ViaAWSService': calledVia !== undefined,
    'aws:CalledVia': calledVia,
    'aws:CalledViaFirst': calledVia,
    'aws:CalledViaLast': calledVia,
  }
}
