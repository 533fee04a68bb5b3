import * as E from 'fp-ts/lib/Either.js'
import { EVENTS_LOG } from '@hsmlab/aws-cloudtrail'
import type { KmsKeyHistory } from '../keys/kms-keys.ts'
import { scanTrail } from '../keys/scan-trail.ts'
import type { Logs } from '../logs/log-source.ts'
import type { Action, Coverage } from './action.ts'
import { callActions } from './call-action.ts'
import { type ChangeCall, kmsKeyActions } from './kms-key-actions.ts'
import { trailGaps } from './trail-gaps.ts'

/** Visits the changes of `kmsKeys`, and the other AWS calls. With `substring`, only CloudTrail events that contain it are read. */
export const awsActions = async (
  logs: Logs,
  kmsKeys: ReadonlyArray<KmsKeyHistory>,
  options: Readonly<{ substring?: string }>,
  visit: (action: Action) => void,
): Promise<Pick<Coverage, 'gaps' | 'broken'>> => {
  // Strings are interned, because a million actions contain only a few distinct texts.
  const texts = new Map<string, string>()
  const shared = (text: string): string => texts.get(text) ?? (texts.set(text, text), text)
  const changes = new Map(kmsKeys.map(({ key }): [string, ChangeCall[]] => [key.arn, []]))
  // The event of RetireGrant does not name the key, but KMS's log names the event.
  const retired = new Map(
    kmsKeys.flatMap(({ key, steps }) =>
      steps.flatMap(({ event, call }) =>
        event.type === 'GrantRetired' && call ? [[call.eventID, key.arn] as const] : [],
      ),
    ),
  )
  const byArn = new Map(kmsKeys.map((history) => [history.key.arn, history]))
  const scanned = await scanTrail(logs, options, (event) => {
    for (const action of callActions(event, byArn, retired.get(event.record.eventID))) {
      const { kind, key, by, through, what } = action
      const ofKey = kind === 'change' ? changes.get(key) : undefined
      if (ofKey !== undefined) ofKey.push({ action, eventId: event.record.eventID })
      else visit({ ...action, key: shared(key), by: shared(by), through: shared(through), what: shared(what) })
    }
  })
  for (const history of kmsKeys) {
    for (const action of kmsKeyActions(history, changes.get(history.key.arn) ?? [])) visit(action)
  }
  const broken = E.isLeft(scanned) ? [{ log: EVENTS_LOG, ...scanned.left }] : []
  const trails = await trailGaps(logs)
  // Without the log of trails, lost events would go unnoticed. One failure is enough to mark the calls as incomplete.
  return { gaps: trails.gaps, broken: broken.length > 0 ? broken : trails.broken }
}
