import * as t from 'io-ts'
import { DURATION_PATTERN, readDuration } from '@hsmlab/base'
import { AvailabilityZoneCodec, type AvailabilityZone, type HsmId, HsmIdCodec } from '@hsmlab/domain'
import { matches } from '@hsmlab/policy'
import {
  isServiceName,
  orList,
  printedName,
  type ServiceName,
  serviceNames,
  storedName,
} from '../instance/service-names.ts'

/** The form of a value on a command line: `list` has commas, `flag` is the name alone. */
export type FaultParamKind = 'text' | 'list' | 'number' | 'flag'

/** One parameter of a fault. The name of `codec` describes the accepted values. */
export type FaultParam = Readonly<{
  kind: FaultParamKind
  codec: t.Mixed
  /** The placeholder of the value in help texts: `ZONE`. */
  placeholder: string
  summary: string
  /** The inclusive range of a number parameter. */
  range?: Readonly<{ least: number; most: number }>
  /** The pattern of a text parameter, or of the text that a number parameter also accepts, for editors. */
  pattern?: RegExp
  /** Returns a hint for a value that `codec` rejects. */
  hint?: (value: unknown) => string | undefined
}>
export type FaultParams = Readonly<Record<string, FaultParam>>

/** `read` converts the other accepted forms of a value to the stored one. */
const namedCodec = <A>(
  name: string,
  is: (value: unknown) => value is A,
  read = (value: unknown): unknown => value,
): t.Type<A> =>
  new t.Type<A>(
    name,
    is,
    (given, context) => {
      const value = read(given)
      return is(value) ? t.success(value) : t.failure(given, context)
    },
    (value) => value,
  )

/** A NATS server, named by its zone. `nats` means all servers. */
export type NatsName = 'nats' | `nats-${string}`
const isNats = (value: unknown): value is NatsName =>
  typeof value === 'string' &&
  (value === 'nats' || (value.startsWith('nats-') && AvailabilityZoneCodec.is(value.slice('nats-'.length))))

/** Places with a clock of their own. */
export type ServicePlace = AvailabilityZone | ServiceName
const isServicePlace = (value: unknown): value is ServicePlace =>
  isServiceName(value) || AvailabilityZoneCodec.is(value)

/** Places that send and receive messages. A zone stands for all of its HSMs. */
export type FaultTarget = ServicePlace | HsmId
const isPlace = (value: unknown): value is FaultTarget => isServicePlace(value) || HsmIdCodec.is(value)
const arePlaces = (value: unknown): value is ReadonlyArray<FaultTarget> =>
  Array.isArray(value) && value.length > 0 && value.every(isPlace)

/** A text parameter. Its summary is also used in the error for an invalid value. */
export const textParam = <A>(placeholder: string, summary: string, is: (value: unknown) => value is A) =>
  ({ kind: 'text', codec: namedCodec(summary, is), placeholder, summary }) as const

/** An IAM action name. `*` matches any text, and on its own matches every action. */
const ACTION = /^(?:\*|[A-Za-z0-9*-]{1,40}:[A-Za-z0-9*]{1,80})$/
export const actionParam = textParam(
  'ACTION',
  'an action of AWS, such as kms:Decrypt, kms:* or *',
  (value): value is string => typeof value === 'string' && ACTION.test(value),
)

/** Whether a fault's `action` pattern matches the called action. Case-insensitive, as in IAM. */
export const namesAction = (action: string, called: string): boolean =>
  matches(action.toLowerCase(), called.toLowerCase())

export const errorCodeParam = textParam(
  'CODE',
  'an error code of AWS, such as ThrottlingException',
  (value): value is string => typeof value === 'string' && /^[A-Za-z][\w.]{0,79}$/.test(value),
)

const PERCENTAGE = /^(\d{1,3}(?:\.\d{1,4})?)%$/

/** A percentage as a number: `12.5%` is 12.5. */
export const percentOf = (text: string): number => Number(PERCENTAGE.exec(text)?.[1])

/** The share of calls that a fault affects. */
export const rateParam = {
  kind: 'text',
  codec: namedCodec('a percentage, such as 20%', (value): value is string => {
    const percent = typeof value === 'string' ? percentOf(value) : Number.NaN
    return percent > 0 && percent <= 100
  }),
  placeholder: 'PERCENT',
  summary: 'the percentage of affected calls [100%]',
  pattern: PERCENTAGE,
} as const

const LATENCY_MILLIS_MAX = 60_000

/** A duration in whole milliseconds: `1.5s` is 1500. NaN if the text is not a duration. */
export const millisOf = (text: string): number => Math.round(readDuration(text) ?? Number.NaN)

/** The delay added to a call. */
export const latencyParam = {
  kind: 'text',
  codec: namedCodec('a time of at most 60s, such as 200ms', (value): value is string => {
    const millis = typeof value === 'string' ? millisOf(value) : Number.NaN
    return millis >= 1 && millis <= LATENCY_MILLIS_MAX
  }),
  placeholder: 'TIME',
  summary: 'the delay of each affected call, such as 200ms',
  pattern: DURATION_PATTERN,
} as const

export const zoneParam = {
  ...textParam('ZONE', 'a zone, such as us-east-1a', AvailabilityZoneCodec.is),
  hint: (value: unknown): string | undefined =>
    typeof value === 'string' && /^zone-\d$/.test(value)
      ? 'Only scenarios number the zones. hsmlab status lists those of your Region.'
      : undefined,
} as const
export const hsmParam = textParam('HSM', 'an HSM, such as hsm-abcdefghijk', HsmIdCodec.is)

const PRINTED_SERVICES = serviceNames.map(printedName)
const readPlace = (value: unknown): unknown => (typeof value === 'string' ? storedName(value.trim()) : value)
const placeParam = <A>(placeholder: string, summary: string, is: (value: unknown) => value is A) =>
  ({ kind: 'text', codec: namedCodec(summary, is, readPlace), placeholder, summary }) as const

export const serviceParam = {
  ...placeParam(
    'SERVICE',
    `${PRINTED_SERVICES.join(', ')}, hsm-node-<zone>, nats-<zone>, or nats for all its servers`,
    (value): value is ServiceName | NatsName => isServiceName(value) || isNats(value),
  ),
  hint: (value: unknown): string | undefined =>
    value === 'operator' ? 'The operator injects and heals the faults, so no fault can stop it.' : undefined,
} as const
export const servicePlaceParam = placeParam('PLACE', orList(['a zone', ...PRINTED_SERVICES]), isServicePlace)
export const keeperParam = placeParam('PLACE', orList(['a zone', 'an HSM', ...PRINTED_SERVICES]), isPlace)
export const deviceParam = placeParam(
  'PLACE',
  'a zone or an HSM',
  (value): value is AvailabilityZone | HsmId => AvailabilityZoneCodec.is(value) || HsmIdCodec.is(value),
)

/** The description of a list of places. */
export const PLACES = `${orList(['zones', 'HSMs', ...PRINTED_SERVICES])}, with commas between`

/** A list of places, or text with commas between them. */
export const placesParam = (summary: string) =>
  ({
    kind: 'list',
    codec: namedCodec(PLACES, arePlaces, (value) => {
      const places: unknown = typeof value === 'string' ? value.split(',') : value
      return Array.isArray(places) ? places.map(readPlace) : places
    }),
    placeholder: 'PLACES',
    summary,
  }) as const

/** An integer parameter with an inclusive range. */
export const numberParam = (placeholder: string, summary: string, least: number, most: number) =>
  ({
    kind: 'number',
    codec: namedCodec(
      `a whole number from ${least} to ${most}`,
      (value): value is number => Number.isSafeInteger(value) && Number(value) >= least && Number(value) <= most,
    ),
    placeholder,
    summary,
    range: { least, most },
  }) as const

const readMillis = (value: unknown): unknown => {
  if (typeof value !== 'string') return value
  return value.startsWith('-') ? 0 - millisOf(value.slice(1)) : millisOf(value)
}

/** A number of milliseconds, which may also be given as a duration such as `1.5s`. */
export const millisParam = (summary: string, least: number, most: number) => {
  const param = numberParam('MILLIS', summary, least, most)
  const expected = `from ${least} to ${most} milliseconds, as a whole number or a duration such as 2.5s`
  const pattern = least < 0 ? new RegExp(`^-?${DURATION_PATTERN.source.slice(1)}`) : DURATION_PATTERN
  return { ...param, codec: namedCodec(expected, param.codec.is, readMillis), pattern } as const
}

export const flagParam = (summary: string) =>
  ({
    kind: 'flag',
    codec: namedCodec('true or false', (value): value is boolean => typeof value === 'boolean'),
    placeholder: '',
    summary,
  }) as const

/** Converts a value from text. An invalid number stays text, which the codec then refuses. */
export const valueFromArgument = ({ kind }: FaultParam, argument: string): unknown =>
  kind === 'number' && /^-?\d{1,16}$/.test(argument) ? Number(argument) : argument
