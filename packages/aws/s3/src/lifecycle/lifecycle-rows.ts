import * as E from 'fp-ts/lib/Either.js'
import { type Outcome, type Refusal, refuse, requestId } from '@hsmlab/aws-front'
import { fromAwsTags, tagFaults } from '@hsmlab/aws-kit'
import { DAY_MICROS } from '@hsmlab/base'
import type { LifecycleExpiration, LifecycleRule } from '../model.ts'
import type { Output, Rows, S3 } from '../s3.ts'
import { changes, reads, removes } from '../settings/setting-row.ts'
import { transitionProblem } from './check-transitions.ts'

const RULES_MAX = 1000
const ID_LENGTH_MAX = 255
const USUAL_SIZE = 'all_storage_classes_128K'

type Lifecycle = Output<'GetBucketLifecycleConfiguration'>

const isPositive = (days: number | undefined): boolean => days === undefined || days > 0

const malformed = (message: string): Refusal => refuse('MalformedXML', message)
const notPositive = (member: string, action: string): Refusal =>
  refuse('InvalidArgument', `'${member}' for ${action} action must be a positive integer`)

const expirationProblem = ({
  Date: date,
  Days,
  ExpiredObjectDeleteMarker: marker,
}: LifecycleExpiration): Refusal | undefined => {
  if ([date, Days, marker].filter((one) => one !== undefined).length !== 1) {
    return malformed('An Expiration has either Date, Days or ExpiredObjectDeleteMarker')
  }
  if (!isPositive(Days)) return notPositive('Days', 'Expiration')
  return date !== undefined && date % DAY_MICROS !== 0
    ? refuse('InvalidArgument', "'Date' must be at midnight GMT", 400, { ArgumentName: 'Date' })
    : undefined
}

const problemOf = (rule: LifecycleRule): Refusal | undefined => {
  const { ID = '', Prefix, Filter, Expiration, AbortIncompleteMultipartUpload: abort, ...others } = rule
  const { NoncurrentVersionExpiration: noncurrent, Transitions, NoncurrentVersionTransitions } = others
  if (ID.length > ID_LENGTH_MAX)
    return refuse('InvalidArgument', `ID length should not exceed allowed limit of ${ID_LENGTH_MAX}`)
  if ((Prefix === undefined) === (Filter === undefined)) return malformed('A rule has either Filter or Prefix')
  if (tagFaults(fromAwsTags(Filter?.And?.Tags)).duplicate)
    return refuse('InvalidRequest', 'Duplicate Tag Keys are not allowed.')
  const actions = [Expiration, abort, noncurrent, Transitions, NoncurrentVersionTransitions]
  if (actions.every((action) => action === undefined))
    return refuse('InvalidRequest', 'At least one action needs to be specified in a rule')
  if (noncurrent !== undefined && Object.keys(noncurrent).length === 0)
    return malformed('A NoncurrentVersionExpiration needs NoncurrentDays')
  if (!isPositive(noncurrent?.NoncurrentDays)) return notPositive('NoncurrentDays', 'NoncurrentVersionExpiration')
  if (!isPositive(abort?.DaysAfterInitiation))
    return notPositive('DaysAfterInitiation', 'AbortIncompleteMultipartUpload')
  return (Expiration && expirationProblem(Expiration)) ?? transitionProblem(rule)
}

const checked = (rules: ReadonlyArray<LifecycleRule>): Outcome<ReadonlyArray<LifecycleRule>> => {
  if (rules.length === 0 || rules.length > RULES_MAX) {
    return malformed(`A lifecycle configuration has 1 to ${RULES_MAX} rules.`)
  }
  if (rules.some(({ Filter = {} }) => Object.keys(Filter).length > 1)) {
    return malformed('A Filter has one condition at most. Put several into And.')
  }
  const ids = rules.flatMap(({ ID }) => ID ?? [])
  if (new Set(ids).size < ids.length)
    return refuse('InvalidArgument', 'Rule ID must be unique. Found same ID for more than one rule')
  const [problem] = rules.flatMap((rule) => problemOf(rule) ?? [])
  return problem ?? E.right(rules)
}

/** The operations on a bucket's lifecycle configuration. */
export const lifecycleRows = (
  s3: S3,
): Rows<'GetBucketLifecycleConfiguration' | 'PutBucketLifecycleConfiguration' | 'DeleteBucketLifecycle'> => ({
  GetBucketLifecycleConfiguration: reads(s3, 'GetBucketLifecycleConfiguration', ({ settings: { lifecycle } }) =>
    lifecycle === undefined
      ? refuse('NoSuchLifecycleConfiguration', 'The lifecycle configuration does not exist', 404)
      : E.right(lifecycle as Lifecycle),
  ),
  PutBucketLifecycleConfiguration: changes(
    s3,
    'PutBucketLifecycleConfiguration',
    'lifecycle',
    ({ LifecycleConfiguration: asked, TransitionDefaultMinimumObjectSize: size = USUAL_SIZE }) => {
      const rules = checked(asked?.Rules ?? [])
      if (E.isLeft(rules)) return rules
      const named = rules.right.map((rule) => ({ ...rule, ID: rule.ID ?? requestId(s3.env.random) }))
      return E.right({ Rules: named, TransitionDefaultMinimumObjectSize: size })
    },
  ),
  DeleteBucketLifecycle: removes(s3, 'DeleteBucketLifecycle', 'lifecycle'),
})
