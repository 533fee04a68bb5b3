import * as E from 'fp-ts/lib/Either.js'
import { SaxesParser } from 'saxes'
import { type Json, utf8Text } from '@hsmlab/base'
import { type Member, membersOf, type ServiceModel, type Shape, shapeOf } from '../service-model.ts'

type Model = Pick<ServiceModel, 'shapes'>

/** Element names have no namespace prefix. */
type Element = {
  readonly name: string
  readonly attributes: Readonly<Record<string, string>>
  readonly children: Element[]
  text: string
}

/** The largest document has 10,000 parts, each with its number, ETag and checksums. */
const ELEMENTS_MAX = 80_000
const DEPTH_MAX = 16
/** Longer names are truncated in messages. */
const NAME_LENGTH_MAX = 64

/** Aborts parsing. The message is sent to the client. */
class Malformed extends Error {}

const malformed = (why: string): never => {
  throw new Malformed(why)
}

const localName = (name: string): string => name.slice(name.indexOf(':') + 1)
const tagOf = ({ name }: Element): string => `<${name.slice(0, NAME_LENGTH_MAX)}>`

/** Parses an XML 1.0 document, and returns its root element. */
const parse = (text: string): Element => {
  const top: Element = { name: '', attributes: {}, children: [], text: '' }
  const open = [top]
  const innermost = (): Element => open.at(-1) ?? top
  const addText = (more: string): void => void (innermost().text += more)
  let count = 0
  const parser = new SaxesParser()
  parser.on('error', ({ message }) => malformed(`at ${message.slice(0, 2 * NAME_LENGTH_MAX).replace(/\.$/, '')}`))
  parser.on('doctype', () => malformed('a DOCTYPE is not allowed'))
  parser.on('xmldecl', ({ encoding = 'UTF-8' }) => {
    if (!/^utf-?8$/i.test(encoding) && /\P{ASCII}/u.test(text)) malformed('its encoding must be UTF-8')
  })
  parser.on('opentag', ({ name, attributes }) => {
    count += 1
    if (count > ELEMENTS_MAX) malformed(`it has more than ${ELEMENTS_MAX} elements`)
    if (open.length > DEPTH_MAX) malformed(`it has more than ${DEPTH_MAX} levels`)
    const element: Element = { name: localName(name), attributes, children: [], text: '' }
    innermost().children.push(element)
    open.push(element)
  })
  parser.on('closetag', () => void open.pop())
  parser.on('text', addText)
  parser.on('cdata', addText)
  parser.write(text).close()
  return top.children[0] ?? malformed('it has no root element')
}

type Reading = Readonly<{ model: Model; refusesUnknown: boolean }>

/** Strings keep their white space. Numbers, dates and the values of enums may be indented. */
const readText = ({ type, enum: values }: Shape, element: Element): string => {
  if (element.children.length > 0) malformed(`${tagOf(element)} must hold text, not elements`)
  return type === 'string' && values === undefined ? element.text : element.text.trim()
}

/** The children of an element that must not contain text. `isKnown` checks whether the model has a child of this name. */
const childrenOf = (reading: Reading, element: Element, isKnown: (name: string) => boolean): ReadonlyArray<Element> => {
  if (element.text.trim() !== '') malformed(`${tagOf(element)} must hold elements, not text`)
  const unknown = reading.refusesUnknown ? element.children.find(({ name }) => !isKnown(name)) : undefined
  return unknown === undefined ? element.children : malformed(`${tagOf(element)} cannot have ${tagOf(unknown)}`)
}

const readValue = (reading: Reading, member: Member, element: Element): Json => {
  const shape = shapeOf(reading.model, member.shape)
  if (shape.type === 'structure') return readStructure(reading, shape, element)
  const { member: each } = shape
  if (shape.type !== 'list' || each === undefined) return readText(shape, element)
  const isEach = (name: string): boolean => name === (each.locationName ?? 'member')
  return childrenOf(reading, element, isEach)
    .filter(({ name }) => isEach(name))
    .map((child) => readValue(reading, each, child))
}

/** `each` is set for a flattened list, whose elements are direct children of the structure. */
type XmlMember = Readonly<{ name: string; member: Member; wireName: string; each: Member | undefined }>

const placesOf = (model: Model, shape: Shape): ReadonlyArray<XmlMember> =>
  membersOf(shape).map(([name, member]) => {
    const { flattened, member: element } = shapeOf(model, member.shape)
    const each = flattened === true || member.flattened === true ? element : undefined
    return { name, member, each, wireName: localName(each?.locationName ?? member.locationName ?? name) }
  })

const known = new WeakMap<Shape, ReadonlyArray<XmlMember>>()

const readStructure = (reading: Reading, shape: Shape, element: Element): Json => {
  const places = known.getOrInsertComputed(shape, () => placesOf(reading.model, shape))
  const children = childrenOf(reading, element, (name) => places.some(({ wireName }) => wireName === name))
  const read: Record<string, Json | undefined> = {}
  for (const { name, member, wireName, each } of places) {
    if (member.xmlAttribute === true) {
      read[name] = Object.entries(element.attributes).find(([key]) => localName(key) === wireName)?.[1]
      continue
    }
    const found = children.filter((child) => child.name === wireName)
    const [first] = found
    if (first === undefined) continue
    if (each !== undefined) read[name] = found.map((child) => readValue(reading, each, child))
    else if (found.length > 1) malformed(`${tagOf(element)} has ${tagOf(first)} more than once`)
    else read[name] = readValue(reading, member, first)
  }
  return read
}

/**
 * Reads the members of a structure from an XML document, with all scalar values as strings. Returns the reason as Left if the document is
 * malformed or does not match the structure. Unless `refusesUnknown` is set, elements that are not in the model are ignored.
 */
export const readXml = (reading: Reading, shape: Shape, body: Uint8Array): E.Either<string, Json> => {
  try {
    return E.right(readStructure(reading, shape, parse(utf8Text(body) ?? malformed('its encoding must be UTF-8'))))
  } catch (error) {
    if (!(error instanceof Malformed)) throw error
    return E.left(
      `The XML you provided was not well-formed or did not validate against our published schema: ${error.message}.`,
    )
  }
}
