import { type Json, unlessThrown } from '@hsmlab/base'
import type { HttpHead } from '@hsmlab/ports'
import { type Member, type OperationModel, type ServiceModel, type Shape, shapeOf } from '../service-model.ts'
import { type Parameters, readQuery } from '../codec/query-string.ts'
import { type TimestampFormat, writeTimestamp } from '../codec/timestamps.ts'
import type { OperationMatch, Input } from './protocol.ts'

const decoded = (text: string): string => unlessThrown(() => decodeURIComponent(text)) ?? text

/** The criteria that match a request to an operation. */
type Route = Readonly<{
  name: string
  path: RegExp
  labels: ReadonlyArray<string>
  /** Constant query parameters in the model's path. An empty value matches any value. */
  constants: ReadonlyArray<readonly [name: string, value: string]>
  /** Some operations differ only in a required parameter or header, such as UploadPart and PutObject. */
  parameters: ReadonlyArray<string>
  headers: ReadonlyArray<string>
  weight: number
}>

/** Compiles a path such as `/{Bucket}/{Key+}`. The last label may span several path segments. */
const routeOf = (name: string, { path: whole, input }: OperationModel, shapes: ServiceModel['shapes']): Route => {
  const [template = '', query = ''] = whole.split('?', 2)
  const labels: string[] = []
  const parts = template.split(/(\{[^}]+\})/).map((part) => {
    if (!part.startsWith('{')) return RegExp.escape(part)
    const isGreedy = part.endsWith('+}')
    labels.push(part.slice(1, isGreedy ? -2 : -1))
    return isGreedy ? '(.+)' : '([^/]+)'
  })
  const { members = {}, required = [] } = (input === undefined ? undefined : shapes[input]) ?? {}
  const needed = required.flatMap((member) => members[member] ?? []).filter(({ location }) => location !== 'uri')
  const named = (wanted: Member['location']): ReadonlyArray<string> =>
    needed.flatMap(({ location, locationName }) => (location === wanted ? (locationName ?? []) : []))
  const constants = [...readQuery(query)]
  return {
    name,
    path: new RegExp(`^${parts.join('')}/?$`),
    labels,
    constants,
    parameters: named('querystring'),
    headers: named('header').map((header) => header.toLowerCase()),
    weight: constants.length * 100 + needed.length * 10 + template.length / 1000,
  }
}

const known = new WeakMap<ServiceModel['operations'], ReadonlyMap<string, ReadonlyArray<Route>>>()

/** Operations by their methods, the most specific first. S3 has over a hundred. */
const routesOf = ({ operations, shapes }: ServiceModel): ReadonlyMap<string, ReadonlyArray<Route>> => {
  const found = known.get(operations)
  if (found !== undefined) return found
  const routes = new Map<string, Route[]>()
  for (const [name, operation] of Object.entries(operations)) {
    const route = routeOf(name, operation, shapes)
    routes.set(operation.method, [...(routes.get(operation.method) ?? []), route])
  }
  for (const each of routes.values()) each.sort((one, other) => other.weight - one.weight)
  known.set(operations, routes)
  return routes
}

/** The operation whose method, path and constant parameters fit best ("HTTP binding traits", Smithy specification). */
export const findByPath = (
  model: ServiceModel,
  { method, path, query, headers }: HttpHead,
): OperationMatch | undefined => {
  const given = readQuery(query)
  for (const route of routesOf(model).get(method) ?? []) {
    const fits =
      route.constants.every(([name, value]) => given.has(name) && (value === '' || given.get(name) === value)) &&
      route.parameters.every((name) => given.has(name)) &&
      route.headers.every((name) => headers[name] !== undefined)
    const found = fits ? route.path.exec(path) : null
    if (found !== null) {
      const labels = Object.fromEntries(route.labels.map((label, i) => [label, decoded(found[i + 1] ?? '')]))
      return { name: route.name, labels }
    }
  }
  return undefined
}

const inHeaders = ({ headers }: HttpHead, prefix: string): Json => {
  const start = prefix.toLowerCase()
  return Object.fromEntries(
    Object.entries(headers).flatMap(([name, value]) =>
      name.startsWith(start) && value !== undefined ? [[name.slice(start.length), value]] : [],
    ),
  )
}

const boundValue = (
  model: ServiceModel,
  member: Member,
  name: string,
  head: HttpHead,
  given: Parameters,
  { labels }: OperationMatch,
) => {
  const { location, locationName = name } = member
  const isList = shapeOf(model, member.shape).type === 'list'
  switch (location) {
    case 'uri':
      return labels[locationName]
    case 'querystring':
      if (!given.has(locationName)) return undefined
      return isList ? given.getAll(locationName) : given.get(locationName)
    case 'header': {
      const value = head.headers[locationName.toLowerCase()]
      return isList ? value?.split(',').map((part) => part.trim()) : value
    }
    case 'headers':
      return inHeaders(head, locationName)
    default:
      return undefined
  }
}

/** Reads the request members that are bound to the path, query and headers, as strings. */
export const boundInput = (
  model: ServiceModel,
  shape: Shape,
  head: HttpHead,
  found: OperationMatch,
): Readonly<Record<string, Json>> => {
  const given = readQuery(head.query)
  return Object.fromEntries(
    Object.entries(shape.members ?? {}).flatMap(([name, member]) => {
      const value = boundValue(model, member, name, head, given, found)
      return value === undefined ? [] : [[name, value]]
    }),
  )
}

/** Whether a header can hold the text: Latin-1 without control characters (RFC 9110 §5.5). */
export const isHeaderValue = (text: string): boolean => /^[\t\x20-\x7e\x80-\xff]*$/.test(text)

/** The response headers that the model binds to output members. */
export const boundHeaders = (model: ServiceModel, shape: Shape, output: Input): Readonly<Record<string, string>> =>
  Object.fromEntries(
    Object.entries(shape.members ?? {}).flatMap(([name, member]): ReadonlyArray<readonly [string, string]> => {
      const value = output[name]
      const { location, locationName = name } = member
      if (value === undefined || value === null) return []
      if (location === 'headers') {
        return Object.entries(value).map(([key, each]) => [`${locationName}${key}`.toLowerCase(), String(each)])
      }
      if (location !== 'header') return []
      const { type, timestampFormat = 'rfc822' } = shapeOf(model, member.shape)
      const text =
        type === 'timestamp'
          ? writeTimestamp(value as number, (member.timestampFormat ?? timestampFormat) as TimestampFormat)
          : (value as string | number | boolean)
      return [[locationName.toLowerCase(), String(text)]]
    }),
  )
