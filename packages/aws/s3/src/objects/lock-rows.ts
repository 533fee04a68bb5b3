import * as E from 'fp-ts/lib/Either.js'
import { refuse } from '@hsmlab/aws-front'
import { askAboutBucket } from '../buckets/ask-about-bucket.ts'
import { because, malformedXml } from '../refusals.ts'
import { type Rows, type S3, settled } from '../s3.ts'
import type { Retention } from '../state/events.ts'
import { changeVersion, locateVersion } from './change-version.ts'
import { needsLock, requestedRetention } from './lock-rules.ts'
import { retentionValues } from './object-asks.ts'

const none = refuse(
  'NoSuchObjectLockConfiguration',
  'The specified object does not have a ObjectLock configuration',
  404,
)
const guarded = refuse('AccessDenied', 'Access Denied because object protected by object lock.', 403)

/** A retention can always be extended. It can be shortened only in governance mode, by a caller that may bypass it. */
const mayReplace = (before: Retention | undefined, next: Retention | undefined, now: number, mayBypass: boolean) => {
  if (before === undefined || before.until <= now) return true
  const isLonger = next !== undefined && next.until >= before.until
  if (before.mode === 'GOVERNANCE') return mayBypass || (isLonger && next.mode === before.mode)
  return isLonger && next.mode === before.mode
}

export const lockRows = (
  s3: S3,
): Rows<'GetObjectRetention' | 'PutObjectRetention' | 'GetObjectLegalHold' | 'PutObjectLegalHold'> => ({
  GetObjectRetention: {
    asks: ({ Bucket, Key }) => askAboutBucket(s3, 'GetObjectRetention', Bucket, Key),
    run: (input) => {
      const located = locateVersion(s3.log.state(), input)
      if (E.isLeft(located)) return settled(s3, located)
      const possible = needsLock(located.right.bucket)
      if (E.isLeft(possible)) return settled(s3, possible)
      const { retention } = located.right.version
      const members = retention && { Mode: retention.mode, RetainUntilDate: retention.until }
      return settled(s3, members === undefined ? none : E.right({ Retention: members }))
    },
  },
  PutObjectRetention: {
    asks: ({ Bucket, Key, Retention: asked, BypassGovernanceRetention }) => [
      ...askAboutBucket(s3, 'PutObjectRetention', Bucket, Key, {
        context: retentionValues(s3, asked?.Mode, asked?.RetainUntilDate),
      }),
      ...(BypassGovernanceRetention === true ? askAboutBucket(s3, 'BypassGovernanceRetention', Bucket, Key) : []),
    ],
    run: async (input) => {
      const now = s3.now()
      const { Mode: mode, RetainUntilDate: until } = input.Retention ?? {}
      if ((mode === undefined) !== (until === undefined))
        return because(malformedXml, 'A retention needs both Mode and RetainUntilDate.')
      const asked = requestedRetention(mode, until, now, 'RetainUntilDate')
      if (E.isLeft(asked)) return asked
      const done = await changeVersion(s3, input, (place, { bucket, version }) => {
        const possible = needsLock(bucket)
        if (E.isLeft(possible)) return possible
        const mayBypass = input.BypassGovernanceRetention === true
        if (!mayReplace(version.retention, asked.right, now, mayBypass)) return guarded
        return E.right({ type: 'ObjectRetained', ...place, ...(asked.right && { retention: asked.right }) })
      })
      return E.map(() => ({}))(done)
    },
  },
  GetObjectLegalHold: {
    asks: ({ Bucket, Key }) => askAboutBucket(s3, 'GetObjectLegalHold', Bucket, Key),
    run: (input) => {
      const located = locateVersion(s3.log.state(), input)
      if (E.isLeft(located)) return settled(s3, located)
      const { bucket, version } = located.right
      const possible = needsLock(bucket)
      if (E.isLeft(possible)) return settled(s3, possible)
      if (version.isHeld === undefined) return settled(s3, none)
      return settled(s3, E.right({ LegalHold: { Status: version.isHeld ? 'ON' : 'OFF' } }))
    },
  },
  PutObjectLegalHold: {
    asks: ({ Bucket, Key, LegalHold }) =>
      askAboutBucket(s3, 'PutObjectLegalHold', Bucket, Key, {
        context: { 's3:object-lock-legal-hold': LegalHold?.Status },
      }),
    run: async (input) => {
      const status = input.LegalHold?.Status
      if (status === undefined) return because(malformedXml, 'A legal hold needs a Status.')
      const done = await changeVersion(s3, input, (place, { bucket }) => {
        const possible = needsLock(bucket)
        if (E.isLeft(possible)) return possible
        return E.right({ type: 'ObjectHeld', ...place, isHeld: status === 'ON' })
      })
      return E.map(() => ({}))(done)
    },
  },
})
