import { type Json, toBase64 } from '@hsmlab/base'
import { type Member, membersOf, type Micros, type ServiceModel, type Shape, shapeOf } from '../service-model.ts'
import { type TimestampFormat, writeTimestamp } from './timestamps.ts'

type Options = Readonly<{
  model: Pick<ServiceModel, 'shapes'>
  nameOf: (name: string, member: Member) => string
  timestampFormat: TimestampFormat
  /** Encoders for CBOR, which has native types for these values. */
  native?: Readonly<{
    blob: (bytes: Uint8Array) => Json
    float: (value: number) => Json
    timestamp: (at: Micros) => Json
  }>
}>

const writeMember = (options: Options, member: Member, value: unknown): Json | undefined => {
  if (value === undefined || value === null) return undefined
  const shape = shapeOf(options.model, member.shape)
  const { member: element, value: entry } = shape
  switch (shape.type) {
    case 'structure':
      return writeStructure(options, shape, value as Readonly<Record<string, unknown>>)
    case 'list':
      return (value as ReadonlyArray<unknown>).map((each) => (element && writeMember(options, element, each)) ?? null)
    case 'map':
      return Object.fromEntries(
        Object.entries(value).map(([key, each]) => [key, (entry && writeMember(options, entry, each)) ?? null]),
      )
    case 'blob':
      return (options.native?.blob ?? toBase64)(value as Uint8Array)
    case 'double':
    case 'float':
      return options.native?.float(value as number) ?? (value as number)
    case 'timestamp':
      if (options.native !== undefined) return options.native.timestamp(value as Micros)
      return writeTimestamp(
        value as number,
        (member.timestampFormat ?? shape.timestampFormat ?? options.timestampFormat) as TimestampFormat,
      )
    default:
      return value as Json
  }
}

/** An output as JSON. Members that are undefined, and members in headers, are left out. */
export const writeStructure = (
  options: Options,
  shape: Shape,
  value: Readonly<Record<string, unknown>>,
): Readonly<Record<string, Json>> => {
  const written: Record<string, Json> = {}
  for (const [name, member] of membersOf(shape)) {
    const one = member.location === undefined ? writeMember(options, member, value[name]) : undefined
    if (one !== undefined) written[options.nameOf(name, member)] = one
  }
  return written
}
