import { request } from 'node:http'
import test from 'ava'
import { shareInstance } from '../support/shared-instance.ts'

const instance = shareInstance(test, { args: ['--allow-reset'] })

type Schema = Readonly<{
  $ref?: string
  oneOf?: ReadonlyArray<Schema>
  const?: string
  type?: string
  required?: ReadonlyArray<string>
  properties?: Readonly<Record<string, Schema>>
}>
type Operation = Readonly<{
  parameters?: ReadonlyArray<Readonly<{ name: string; in: string; schema: Schema }>>
  requestBody?: Readonly<{ content: Readonly<Record<string, Readonly<{ schema: Schema }>>> }>
}>
type Description = Readonly<{
  paths: Readonly<Record<string, Readonly<Record<string, Operation>>>>
  components: Readonly<{ schemas: Readonly<Record<string, Schema>> }>
}>
type Request = Readonly<{ method: string; path: string; body?: string | Buffer }>

/** JSON texts that fit no member. The objects cannot be converted to text. */
const BAD_VALUES = [
  'null',
  '{}',
  '[null]',
  '{"toString":1,"valueOf":1}',
  '[{"toString":null}]',
  '1e999',
  `${'['.repeat(20_000)}${']'.repeat(20_000)}`,
]
const BAD_BODIES = [
  '',
  '{',
  '[]',
  '"x"',
  '1',
  'null',
  '{"__proto__":{"millis":1}}',
  '{"constructor":1}',
  `{"x":"${'x'.repeat(70_000)}"}`,
  Buffer.from([0x7b, 0x22, 0xff, 0x22, 0x3a, 0x31, 0x7d]),
  Buffer.from('{"millis":1}', 'utf16le'),
]
const BAD_QUERIES = ['unknown=1', '__proto__=1', 'constructor', '%=%', '=']
const BAD_TEXTS = ['', '%', '%ff', '%ED%A0%80', 'x'.repeat(5000)]
const BAD_NUMBERS = [...BAD_TEXTS, '-1', '1.5', '1e3', 'NaN', '9'.repeat(16), '9'.repeat(400)]
/** Values that have the right type. They may name nothing, or be accepted. */
const ODD_TEXTS = [
  '%00',
  '%0A',
  '__proto__',
  'constructor',
  '*',
  '(',
  '..%2F..',
  'arn:',
  'alias/',
  '0x',
  '9'.repeat(30),
]
const ODD_NUMBERS = ['0', '1', String(Number.MAX_SAFE_INTEGER)]

const send = async ({ method, path, body }: Request): Promise<Readonly<{ status: number; text: string }>> => {
  const { env } = await instance()
  const headers = {
    authorization: `Bearer ${env['HSMLAB_API_TOKEN']}`,
    'content-length': Buffer.byteLength(body ?? ''),
  }
  return new Promise((resolve, reject) => {
    const sent = request(env['HSMLAB_API_URL'] ?? '', { method, path, headers }, (response) => {
      const status = response.statusCode ?? 0
      response.toArray().then((chunks) => resolve({ status, text: Buffer.concat(chunks).toString() }), reject)
    })
    sent.on('error', reject).end(body)
  })
}

const variantsOf = (description: Description, schema: Schema): ReadonlyArray<Schema> => {
  const target = schema.$ref === undefined ? schema : description.components.schemas[schema.$ref.replace(/.*\//, '')]
  return target?.oneOf?.flatMap((each) => variantsOf(description, each)) ?? (target ? [target] : [])
}

/** Replaces one member at a time, and then all members, because a missing member may be refused before a bad one is read. */
const badBodiesOf = ({ properties = {} }: Schema): ReadonlyArray<string> => {
  const members = Object.entries(properties)
  const constants = members.flatMap(([name, schema]) => (schema.const ? `"${name}":"${schema.const}"` : []))
  const names = members.filter(([, schema]) => schema.const === undefined).map(([name]) => name)
  const choices = [...names.map((name) => [name]), ...(names.length > 1 ? [names] : []), ['unknown']]
  return choices.flatMap((chosen) =>
    BAD_VALUES.map((value) => `{${[...constants, ...chosen.map((name) => `"${name}":${value}`)].join()}}`),
  )
}

/** `bad` requests are invalid by the description, and `odd` ones are not. */
const generateRequests = async (): Promise<Readonly<Record<'bad' | 'odd', ReadonlyArray<Request>>>> => {
  const description = JSON.parse((await send({ method: 'GET', path: '/v1/openapi.json' })).text) as Description
  const [bad, odd]: [Request[], Request[]] = [[], []]
  for (const [template, operations] of Object.entries(description.paths)) {
    for (const [verb, { parameters = [], requestBody }] of Object.entries(operations)) {
      const [method, path] = [verb.toUpperCase(), template.replace('{what}', 'f1')]
      const withQuery = (query: string): Request => ({ method, path: `${path}?${query}` })
      bad.push(...BAD_QUERIES.map(withQuery))
      for (const { name, in: place, schema } of parameters) {
        if (place === 'path') {
          odd.push(...[...BAD_TEXTS, ...ODD_TEXTS].map((text) => ({ method, path: template.replace('{what}', text) })))
          continue
        }
        const isText = schema.type === 'string'
        const others = parameters.flatMap((each) =>
          each.name !== name && each.schema.type === 'string' ? `&${each.name}=hsmlab` : [],
        )
        const withValue = (value: string): Request => withQuery(`${name}=${value}${others.join('')}`)
        bad.push(...(isText ? BAD_TEXTS : BAD_NUMBERS).map(withValue), withQuery(`${name}=1&${name}=2`))
        if (method === 'GET') odd.push(...(isText ? ODD_TEXTS : ODD_NUMBERS).map(withValue))
      }
      const schema = requestBody?.content['application/json']?.schema
      const bodies = schema ? [...BAD_BODIES, ...variantsOf(description, schema).flatMap(badBodiesOf)] : []
      bad.push(...bodies.map((body) => ({ method, path, body })))
    }
  }
  return { bad, odd }
}

const findUnexpected = async (
  requests: ReadonlyArray<Request>,
  statuses: ReadonlyArray<number>,
): Promise<ReadonlyArray<string>> => {
  const found: string[] = []
  for (const each of requests) {
    const { status, text } = await send(each)
    if (statuses.includes(status) && text.startsWith('{')) continue
    found.push(
      `${status} for ${each.method} ${each.path.slice(0, 80)} ${String(each.body ?? '').slice(0, 80)}: ${text.slice(0, 200)}`,
    )
  }
  return found
}

test.serial('each route answers 400 to each request that its description forbids', async (t) => {
  const { bad } = await generateRequests()
  t.true(bad.length > 500)
  t.deepEqual(await findUnexpected(bad, [400]), [])
})

test.serial('odd names and extreme numbers get an answer or a refusal, and no internal error', async (t) => {
  const { odd } = await generateRequests()
  t.true(odd.length > 20)
  t.deepEqual(await findUnexpected(odd, [200, 400, 404, 405, 409]), [])
})
