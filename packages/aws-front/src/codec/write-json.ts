import { type Json, toBase64 } from '@hsmlab/event-sourcing'
import { type Member, membersOf, type ServiceModel, type Shape, shapeOf } from '../service-model.ts'
import { type TimestampFormat, writeTimestamp } from './timestamps.ts'

type Options = Readonly<{
  model: Pick<ServiceModel, 'shapes'>
  nameOf: (name: string, member: Member) => string
  timestampFormat: TimestampFormat
  /** Marks a number for a format that tells more types apart than JSON does. */
  mark?: (type: 'timestamp' | 'double', value: number) => Json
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
      return toBase64(value as Uint8Array)
    case 'double':
      return options.mark?.('double', value as number) ?? (value as number)
    case 'timestamp':
      if (options.mark !== undefined) return options.mark('timestamp', value as number)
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
