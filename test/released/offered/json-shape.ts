import { isObject } from '@hsmlab/base'
import { fact, type Facts } from './facts.ts'

/** In the keys of an object, these are values and not the names of members. */
const IDS: ReadonlyArray<readonly [RegExp, string]> = [
  [/\b(hsm|cluster|backup|cks)-[a-z0-9]{11,17}\b/g, '<$1>'],
  [/[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}/g, '<uuid>'],
  [/\b(0x)?[0-9a-f]{16,}\b/g, '<hex>'],
  [/\b[a-z]{2}-[a-z]+-\d[a-f]\b/g, '<zone>'],
  [/(?<=^|\/)\d+$/g, '<number>'],
]

/** These members distinguish the variants of an object. Their values become a part of the path. */
const TAGS = ['type', 'kind', 'fault', 'rule']

const typeOf = (value: unknown): string => (value === null ? 'null' : Array.isArray(value) ? 'array' : typeof value)

const membersOf = (value: unknown, parent: string): ReadonlyArray<readonly [path: string, type: string]> => {
  if (Array.isArray(value))
    return [[parent, 'array'], ...value.flatMap((each: unknown) => membersOf(each, `${parent}[]`))]
  if (!isObject(value)) return [[parent, typeOf(value)]]
  const tag = TAGS.find((name) => typeof value[name] === 'string')
  const path = tag === undefined ? parent : `${parent}<${tag}=${String(value[tag])}>`
  const nameOf = (key: string): string => IDS.reduce((text, [id, name]) => text.replaceAll(id, name), key)
  return [
    [path, 'object'],
    ...Object.entries(value).flatMap(([key, each]) => membersOf(each, `${path}.${nameOf(key)}`)),
  ]
}

const parsed = (text: string): ReadonlyArray<unknown> => {
  try {
    return [JSON.parse(text)]
  } catch {
    return []
  }
}

/** An HSM sometimes gets a change from a peer before the client's request arrives, so these events come and go. */
const isFromPeer = (event: unknown): boolean =>
  isObject(event) && isObject(event['data']) && event['data']['source'] === 'peer'

/** The path and type of every member in `output`, which is one JSON document or has one on each line. */
export const jsonShape = (subject: string, output: string): Facts => {
  const whole = parsed(output)
  return (whole.length > 0 ? whole : output.split('\n').flatMap(parsed))
    .filter((document) => !isFromPeer(document))
    .flatMap((document) => membersOf(document, ''))
    .map(([path, type]) => fact('json', `${subject}\t${path || '.'}`, type))
}
