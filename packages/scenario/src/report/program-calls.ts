import type { Evidence, SeenCall } from '../judge/evidence.ts'
import type { CallsReport } from './report.ts'

/** A report lists every call up to this number. Of more, it lists those that failed or were struck. */
const LISTED_MAX = 200

/** A return value that programs ask for, to learn the size of a result. */
export const isFailure = ({ result = 'OK' }: SeenCall): boolean => result !== 'OK' && result !== 'CKR_BUFFER_TOO_SMALL'

/** The PKCS#11 and AWS calls that the product got during the load. */
export const callsReport = ({ calls, unrecorded, recordingFailure }: Evidence): CallsReport => {
  const byName = new Map<string, { calls: number; errors: Record<string, number> }>()
  for (const call of calls) {
    const own = byName.get(call.name) ?? { calls: 0, errors: {} }
    byName.set(call.name, own)
    own.calls += 1
    const { result = '' } = call
    if (isFailure(call)) own.errors[result] = (own.errors[result] ?? 0) + 1
  }
  const notable = calls.length <= LISTED_MAX ? calls : calls.filter((call) => isFailure(call) || call.struck === true)
  return {
    byName: [...byName].map(([name, own]) => ({ name, ...own })),
    listed: notable.slice(0, LISTED_MAX).map((call) => ({ ...call, failed: isFailure(call) })),
    unrecorded,
    ...(recordingFailure !== undefined && { recordingFailure }),
  }
}
