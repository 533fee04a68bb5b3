import XmlBuilder from 'fast-xml-builder'
import { toBase64 } from '@hsmlab/base'
import { type Member, type ServiceModel, type Shape, shapeOf } from '../service-model.ts'
import { type TimestampFormat, writeTimestamp } from './timestamps.ts'
import { escapeXml, fitForXml } from './xml-text.ts'

export type Xml = string | number | boolean | ReadonlyArray<Xml> | { readonly [name: string]: Xml }
type Model = Pick<ServiceModel, 'shapes' | 'protocol'>

const ATTRIBUTE = '@'
const escaped = (_: string, value: unknown): string => escapeXml(String(value))
const builder = new XmlBuilder({
  ignoreAttributes: false,
  attributeNamePrefix: ATTRIBUTE,
  // The builder does not escape carriage returns, which parsers would read as line feeds.
  processEntities: false,
  tagValueProcessor: escaped,
  attributeValueProcessor: escaped,
})

const readable = (content: Xml): Xml => {
  if (typeof content !== 'object') return typeof content === 'string' ? fitForXml(content) : content
  return Object.fromEntries(Object.entries(content).map(([name, each]) => [name, readable(each)]))
}

/** A document of one root element, in a namespace if one is given. */
export const xmlDocument = (root: string, content: Xml, namespace?: string): string => {
  const attributes = namespace === undefined ? {} : { [`${ATTRIBUTE}xmlns`]: namespace }
  const element = typeof content === 'object' ? { ...attributes, ...content } : content
  return `<?xml version="1.0" encoding="UTF-8"?>\n${builder.build({ [root]: element })}`
}

/** An error document. It may quote any input, so characters that XML cannot represent are replaced. */
export const xmlError = (root: string, content: Xml, namespace?: string): string =>
  xmlDocument(root, readable(content), namespace)

/** Wraps the list's elements in a parent element, unless the model marks the list as `flattened`. */
const writeList = (model: Model, shape: Shape, member: Member, value: ReadonlyArray<unknown>): Xml => {
  const { member: element } = shape
  if (element === undefined) return []
  const all = value.map((each) => writeValue(model, element, each) ?? '')
  const isFlat = shape.flattened === true || member.flattened === true
  return isFlat ? all : { [element.locationName ?? 'member']: all }
}

const writeMap = (model: Model, { key, value }: Shape, content: object): Xml => ({
  entry: Object.entries(content).map(([name, each]) => ({
    [key?.locationName ?? 'key']: name,
    [value?.locationName ?? 'value']: (value && writeValue(model, value, each)) ?? '',
  })),
})

const writeValue = (model: Model, member: Member, value: unknown): Xml | undefined => {
  if (value === undefined || value === null) return undefined
  const shape = shapeOf(model, member.shape)
  switch (shape.type) {
    case 'structure':
      return writeXmlStructure(model, shape, value as Readonly<Record<string, unknown>>)
    case 'list':
      return writeList(model, shape, member, value as ReadonlyArray<unknown>)
    case 'map':
      return writeMap(model, shape, value)
    case 'blob':
      return toBase64(value as Uint8Array)
    case 'timestamp':
      return writeTimestamp(
        value as number,
        (member.timestampFormat ?? shape.timestampFormat ?? 'iso8601') as TimestampFormat,
      )
    default:
      return value as string | number | boolean
  }
}

/** An output as XML elements. Members that are undefined, and members in headers, are left out. */
export const writeXmlStructure = (
  model: Model,
  shape: Shape,
  value: Readonly<Record<string, unknown>>,
): Readonly<Record<string, Xml>> =>
  Object.fromEntries(
    Object.entries(shape.members ?? {}).flatMap(([name, member]) => {
      const written = member.location === undefined ? writeValue(model, member, value[name]) : undefined
      const prefix = member.xmlAttribute === true ? ATTRIBUTE : ''
      // The elements of a flattened list are named after the list, or after its member.
      const { type, flattened, member: element } = shapeOf(model, member.shape)
      const isFlat = type === 'list' && (flattened === true || member.flattened === true)
      const wireName = (isFlat ? element?.locationName : undefined) ?? member.locationName ?? name
      if (written === undefined) return []
      // `xsi:type` needs the namespace of its prefix.
      const space = prefix === ATTRIBUTE ? /^(.+):/.exec(wireName)?.[1] : undefined
      const spaces = space === undefined ? [] : [[`${ATTRIBUTE}xmlns:${space}`, shape.xmlNamespace ?? ''] as const]
      return [...spaces, [prefix + wireName, written] as const]
    }),
  )
