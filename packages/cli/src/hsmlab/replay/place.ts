import * as E from 'fp-ts/lib/Either.js'
import { HsmIdCodec } from '@hsmlab/domain'
import type { HistoryPoint } from '@hsmlab/audit'
import type { Problem } from '@hsmlab/protocol/local'
import { REGION_LOGS } from '@hsmlab/region/services'
import { type Edge, TIME_EXPECTED, typedTime } from '../typed-time.ts'

const invalid = (text: string): E.Either<Problem, never> =>
  E.left({
    code: 'InvalidArgument',
    message: `Invalid value ${text} for a moment. Give ${TIME_EXPECTED}; or a number of controller records (120), or of an HSM's records (hsm-abcdefghijk:120).`,
  })

/** Longer numbers are times since 1970. */
const wholeNumber = (text: string): number | undefined => (/^\d{1,9}$/.test(text) ? Number(text) : undefined)

/** Parses the value of `--at`. */
export const placeOf = (text: string, edge: Edge = 'at'): E.Either<Problem, HistoryPoint> => {
  const controller = wholeNumber(text)
  if (controller !== undefined) return E.right({ _tag: 'position', log: 'controller', length: controller })
  const separator = text.lastIndexOf(':')
  const log = text.slice(0, Math.max(separator, 0))
  const length = wholeNumber(text.slice(separator + 1))
  if (HsmIdCodec.is(log) || log === 'controller' || REGION_LOGS.includes(log))
    return length === undefined ? invalid(text) : E.right({ _tag: 'position', log, length })
  const atMicros = typedTime(text, edge)
  return atMicros === undefined ? invalid(text) : E.right({ _tag: 'time', atMicros })
}
