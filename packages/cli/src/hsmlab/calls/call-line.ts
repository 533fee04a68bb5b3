import { visible } from '@hsmlab/base'
import { callMarks, type FollowedCall, hsmsText } from '@hsmlab/operator-api'
import { type Colour, verbatim } from '../colour.ts'

/** Most lines then align, although later calls are unknown. */
const WIDTHS = { program: 12, name: 21 }

const fieldsOf = (call: FollowedCall): ReadonlyArray<string> =>
  [
    call.session === undefined ? undefined : `session ${call.session}`,
    call.caller?.replace(/^arn:[^:]*:(?:iam|sts)::\d+:/, ''),
    call.mechanism,
    call.key && `key ${JSON.stringify(call.key)}`,
    call.detail,
    hsmsText(call),
  ].flatMap((text) => (text === undefined || text === '' ? [] : verbatim(visible(text))))

/** One line for the call, and further ones that explain its error. */
export const callLine = (call: FollowedCall, { bad, faint }: Colour): string => {
  const { atMicros, program, name, result, micros, failed, cause, faults, fix } = call
  const line = [
    faint(new Date(atMicros / 1000).toISOString().slice(11, 23)),
    visible(program).padEnd(WIDTHS.program),
    visible(name).padEnd(WIDTHS.name),
    failed ? bad(visible(result)) : visible(result),
    faint(`${(micros / 1000).toFixed(2)} ms`.padStart(8)),
    ...fieldsOf(call),
    ...callMarks(call).map((mark) => `[${mark}]`),
  ]
  const rows = Object.entries({ Cause: cause, Faults: faults?.join('; '), Fix: failed ? fix : undefined })
  return [
    line.join('  '),
    ...rows.flatMap(([label, text]) => (text === undefined ? [] : `    ${faint(`${label}:`)} ${visible(text)}`)),
  ].join('\n')
}
