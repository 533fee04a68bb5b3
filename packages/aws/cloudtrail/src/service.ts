import * as E from 'fp-ts/lib/Either.js'
import { type RateLimit, refuse, type Service, service, withRates, withRule } from '@hsmlab/aws-front'
import { DAY_MICROS, fromBase64 } from '@hsmlab/base'
import type { CloudTrail } from './cloudtrail.ts'
import { signingKeyOf } from './delivery/signing-keys.ts'
import { lookupEvents } from './events/lookup-events.ts'
import { MODEL, type Operations } from './model.ts'
import { tagRows } from './trails/tag-rows.ts'
import { trailRows } from './trails/trail-rows.ts'
import { UNSUPPORTED } from './unsupported.ts'

/** The validity period of a signing key. It is long, because a Region never rotates its key. */
const KEY_YEARS_MICROS = 20 * 365 * DAY_MICROS

const TEXT = { type: 'string' } as const
/** The operations check these constraints themselves, because they have specific errors for them. */
const UNLIMITED = {
  MaxResults: { type: 'integer' },
  EventCategory: TEXT,
  LookupAttributeKey: TEXT,
  LookupAttributeValue: TEXT,
  ReadWriteType: TEXT,
  TagKey: TEXT,
  TagValue: TEXT,
} as const

/** Two lookups a second for an account and Region ("LookupEvents", AWS CloudTrail API Reference). */
export const withLookupRate = (unlimited: Service, admits: RateLimit): Service =>
  withRates(
    unlimited,
    admits,
    { LookupEvents: 2 },
    withRule('lookup-rate', { code: 'ThrottlingException', message: 'Rate exceeded' }, 'Retry with backoff.'),
  )

/** AWS CloudTrail: trails and the event history. */
export const cloudTrailService = (cloudtrail: CloudTrail): Service =>
  service<Operations>(
    { ...MODEL, shapes: { ...MODEL.shapes, ...UNLIMITED } },
    {
      ...trailRows(cloudtrail),
      ...tagRows(cloudtrail),
      LookupEvents: { run: (input, { caller }) => lookupEvents(cloudtrail, input, caller) },
      ListPublicKeys: {
        run: async ({ StartTime: from = 0, EndTime: to = Infinity }, { caller }) => {
          if (from > to)
            return refuse('InvalidTimeRangeException', 'Invalid input parameter! Start time is after end time')
          const key = await signingKeyOf(cloudtrail, caller.accountRegion.region)
          if (E.isLeft(key)) return key
          const { fingerprint, publicKey, madeAt } = key.right
          // The key is created at its first use, so it also signs digests of the hours before.
          if (to < madeAt - DAY_MICROS || from > madeAt + KEY_YEARS_MICROS) return E.right({ PublicKeyList: [] })
          const validity = { ValidityStartTime: madeAt - DAY_MICROS, ValidityEndTime: madeAt + KEY_YEARS_MICROS }
          return E.right({
            PublicKeyList: [{ Value: fromBase64(publicKey), ...validity, Fingerprint: fingerprint }],
          })
        },
      },
    },
    { unsupported: UNSUPPORTED, roleMembers: ['CloudWatchLogsRoleArn'] },
  )
