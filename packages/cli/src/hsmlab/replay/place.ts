import * as E from 'fp-ts/lib/Either.js'
import type { InstanceAddress } from '@hsmlab/adapter-node/local'
import { HsmIdCodec } from '@hsmlab/domain'
import { findPoint, type HistoryPoint, parseReference, type TypedPoint } from '@hsmlab/audit'
import { isUsesLog } from '@hsmlab/audit/replay'
import { type AsyncResult, OPERATOR_LOG, type Problem } from '@hsmlab/operator-api'
import { REGION_LOGS } from '@hsmlab/region/services'
import { type Edge, TIME_EXPECTED, typedTime } from '@hsmlab/audit/typed-time'

const invalid = (text: string): E.Either<Problem, never> =>
  E.left({
    code: 'InvalidArgument',
    message: `Invalid value ${text} for a point in the history. Give ${TIME_EXPECTED}; or the position of an event (hsm-abcdefghijk:120), or a reference of the audit (cloudtrail/7).`,
  })

const isLog = (log: string): boolean =>
  HsmIdCodec.is(log) || log === 'controller' || log === OPERATOR_LOG || REGION_LOGS.includes(log) || isUsesLog(log)

/** Parses a time, a position or a reference. A number alone is a position of the controller; longer numbers are times since 1970. */
export const typedPoint = (text: string, edge: Edge = 'at'): E.Either<Problem, TypedPoint> => {
  const reference = parseReference(text.trim())
  if (reference !== undefined) return E.right({ _tag: 'reference', ...reference })
  const [, log = 'controller', length] = /^(?:(.+):)?(\d{1,9})$/.exec(text.trim()) ?? []
  if (length !== undefined && isLog(log)) return E.right({ _tag: 'position', log, length: Number(length) })
  const atMicros = typedTime(text, edge)
  return atMicros === undefined ? invalid(text) : E.right({ _tag: 'time', atMicros })
}

/** Parses the value of `--at`, and looks up the record that it names. */
export const placeOf = async (
  instance: InstanceAddress,
  text: string,
  edge: Edge = 'at',
): AsyncResult<HistoryPoint> => {
  const point = typedPoint(text, edge)
  return E.isLeft(point) ? point : findPoint(instance, point.right)
}
