import { read } from '../../support/repository.ts'
import { DIAGNOSTIC, fact, type Facts, needs } from './facts.ts'

/** The keywords of JSON Schema that our schemas use. Patterns are left out, because a looser pattern cannot be recognized. */
type Schema = Readonly<{
  $ref?: string
  type?: string | ReadonlyArray<string>
  const?: unknown
  enum?: ReadonlyArray<unknown>
  properties?: Readonly<Record<string, Schema | boolean>>
  additionalProperties?: Schema | boolean
  required?: ReadonlyArray<string>
  items?: Schema
  if?: Schema
  then?: Schema
}> &
  Readonly<Partial<Record<'anyOf' | 'oneOf' | 'allOf', ReadonlyArray<Schema>>>> &
  Readonly<Partial<Record<'minimum' | 'maximum' | 'minItems' | 'maxItems', number>>>

type Body = Readonly<{ $ref?: string; content?: Readonly<Record<string, Readonly<{ schema: Schema }>>> }>
type Operation = Readonly<{
  operationId: string
  parameters?: ReadonlyArray<Readonly<{ name: string; in: string; required?: boolean; schema: Schema }>>
  requestBody?: Body & Readonly<{ required?: boolean }>
  responses: Readonly<Record<string, Body>>
}>
type OpenApi = Readonly<{
  paths: Readonly<Record<string, Readonly<Record<string, Operation>>>>
  components: Readonly<{
    schemas: Readonly<Record<string, Schema>>
    responses: Readonly<Record<string, Body>>
    securitySchemes: Readonly<Record<string, Readonly<{ scheme: string }>>>
  }>
}>

/** Input may only become looser, and the required members of output must stay required. */
type Direction = 'input' | 'output'
type Claim = readonly [path: string, claim: string]

const nameIn = (reference: string): string => reference.slice(reference.lastIndexOf('/') + 1)

/** The member whose constant value distinguishes this variant from the others, as in `<fault=cut>`. */
const tagOf = ({ properties = {} }: Schema): string | undefined =>
  Object.entries(properties).flatMap(([name, each]) =>
    typeof each === 'object' && typeof each.const === 'string' ? `<${name}=${each.const}>` : [],
  )[0]

const limitsOf = ({ minimum, maximum, minItems, maxItems, properties, required = [] }: Schema): Facts => [
  ...[minimum ?? minItems ?? []].flat().map((value) => `min ${value}`),
  ...[maximum ?? maxItems ?? []].flat().map((value) => `max ${value}`),
  ...(properties === undefined ? [] : [needs(required)]),
]

const claimsOf = (schema: Schema | boolean | undefined, path: string, direction: Direction): ReadonlyArray<Claim> => {
  if (schema === undefined || schema === false) return []
  if (schema === true) return [[path, 'allowed']]
  const { $ref, type = [], properties = {}, required = [], anyOf = [], oneOf = [], allOf = [] } = schema
  const values = [...(schema.enum ?? []), ...('const' in schema ? [schema.const] : [])]
  const own = [
    ...($ref === undefined ? [] : [`is ${nameIn($ref)}`]),
    ...[type].flat(),
    ...values.map((value) => `= ${String(value)}`),
    ...(direction === 'input' ? limitsOf(schema) : []),
  ]
  const condition = schema.if && (tagOf(schema.if) ?? `<${schema.if.required?.join() ?? ''}>`)
  return [
    ...own.map((claim): Claim => [path, claim]),
    ...(direction === 'output' ? required.map((name): Claim => [`${path}.${name}`, 'always present']) : []),
    ...Object.entries(properties).flatMap(([name, each]) => claimsOf(each, `${path}.${name}`, direction)),
    ...claimsOf(schema.additionalProperties, `${path}.*`, direction),
    ...claimsOf(schema.items, `${path}[]`, direction),
    ...[...anyOf, ...oneOf, ...allOf].flatMap((each) => claimsOf(each, path + (tagOf(each) ?? ''), direction)),
    ...claimsOf(schema.then, path + (condition ?? ''), direction),
  ]
}

const bodyClaims = ({ content = {} }: Body, path: string, direction: Direction): ReadonlyArray<Claim> =>
  Object.values(content).flatMap(({ schema }) => claimsOf(schema, path, direction))

const requestClaims = (path: string, { operationId, parameters = [], requestBody = {} }: Operation) => {
  const mandatory = [...parameters, { ...requestBody, name: 'body' }].filter(({ required }) => required === true)
  return [
    [path, `operation ${operationId}`] as const,
    [path, needs(mandatory.map(({ name }) => name))] as const,
    ...parameters.flatMap((each) => claimsOf(each.schema, `${path} ${each.in}.${each.name}`, 'input')),
    ...bodyClaims(requestBody, `${path} body`, 'input'),
  ]
}

const openApiClaims = ({ paths, components }: OpenApi): ReadonlyArray<Claim> => {
  const operations = Object.entries(paths).flatMap(([path, methods]) =>
    Object.entries(methods).map(([method, operation]) => [`${method.toUpperCase()} ${path}`, operation] as const),
  )
  const visited = new Set<string>()
  const withComponents = (claims: ReadonlyArray<Claim>, direction: Direction): ReadonlyArray<Claim> =>
    claims.flatMap((claim) => {
      const name = /^is (\w+)$/.exec(claim[1])?.[1]
      if (name === undefined || visited.has(name)) return [claim]
      visited.add(name)
      return [claim, ...withComponents(claimsOf(components.schemas[name], name, direction), direction)]
    })
  const responses = operations.flatMap(([path, operation]) =>
    Object.entries(operation.responses).flatMap(([status, body]) =>
      bodyClaims(components.responses[nameIn(body.$ref ?? '')] ?? body, `${path} ${status}`, 'output'),
    ),
  )
  const requests = operations.flatMap(([path, operation]) => requestClaims(path, operation))
  return [
    ...Object.values(components.securitySchemes).map(({ scheme }): Claim => ['security', scheme]),
    ...withComponents(requests, 'input'),
    ...withComponents(responses, 'output'),
  ]
}

/** The facts of the HTTP API and of scenario files. Other tests compare these two files with the code. */
export const schemaFacts = (): Facts => [
  ...openApiClaims(JSON.parse(read('docs/openapi.json')) as OpenApi)
    .filter(([path]) => !DIAGNOSTIC.test(path))
    .map((claim) => fact('openapi', ...claim)),
  ...claimsOf(JSON.parse(read('chaos/scenario.schema.json')) as Schema, '', 'input').map(([path, claim]) =>
    fact('scenario', path || '.', claim),
  ),
]
