import { errorKindOf } from '@hsmlab/operator-api'
import type { Evidence, SeenCall } from '../evaluate/evidence.ts'
import { recordingLoss } from '../evaluate/recording-loss.ts'
import type { CallsReport } from './report.ts'

/** A report lists all calls up to this limit. Above it, the report lists only calls that failed or were hit by a fault. */
const LISTED_MAX = 200

export const isFailure = ({ name, result = 'OK' }: Pick<SeenCall, 'name' | 'result'>): boolean =>
  result !== 'OK' && errorKindOf({ call: name, code: result }) === 'failure'

/** Summarizes the PKCS#11 and AWS calls that hsmlab received during the load. */
export const callsReport = (evidence: Evidence): CallsReport => {
  const { calls, unrecorded, recordingFailure } = evidence
  const loss = recordingLoss(evidence)
  const byName = new Map<string, { calls: number; errors: Record<string, number> }>()
  for (const call of calls) {
    const own = byName.getOrInsertComputed(call.name, () => ({ calls: 0, errors: {} }))
    own.calls += 1
    const { result = '' } = call
    if (isFailure(call)) own.errors[result] = (own.errors[result] ?? 0) + 1
  }
  const notable = calls.length <= LISTED_MAX ? calls : calls.filter((call) => isFailure(call) || call.struck === true)
  return {
    byName: [...byName].map(([name, own]) => ({ name, ...own })),
    listed: notable
      .slice(0, LISTED_MAX)
      .map(({ api: _api, atMicros: _at, micros: _micros, ciphertext: _ciphertext, ...call }) => ({
        ...call,
        failed: isFailure(call),
      })),
    unrecorded,
    ...(recordingFailure !== undefined && { recordingFailure }),
    ...(loss !== undefined && { recordingLoss: loss }),
  }
}
