import { spawnSync } from 'node:child_process'
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { tmpdir } from 'node:os'
import { dirname, join, resolve } from 'node:path'
import { parseArgs } from 'node:util'

const USAGE = `Usage: node scripts/aws/read-aws-sdk.mjs [--from FOLDER] SERVICE-ID...

Prints the API models of the AWS SDK for JavaScript as JSON, in the format of botocore's service models.
A service id is the SDK's name of a service, such as KMS or "CloudHSM V2".

  --from FOLDER  read the SDK that is installed in FOLDER. By default, npm installs the newest SDK in a temporary folder.`

const INSTALL_MILLIS_MAX = 600_000

/** Constants of the SDK's schemas (`@smithy/types`, "sentinels" and "static-schemas"). */
const [SIMPLE, LIST, MAP, STRUCTURE, UNION, ERROR, OPERATION] = [0, 1, 2, 3, 4, -3, 9]
const [LIST_BIT, MAP_BIT] = [64, 128]
const SCALARS = {
  0: { type: 'string' },
  1: { type: 'double' },
  2: { type: 'boolean' },
  4: { type: 'timestamp' },
  5: { type: 'timestamp', timestampFormat: 'iso8601' },
  6: { type: 'timestamp', timestampFormat: 'rfc822' },
  7: { type: 'timestamp', timestampFormat: 'unixTimestamp' },
  15: { type: 'structure', members: {} },
  21: { type: 'blob' },
  42: { type: 'blob', streaming: true },
}
const TRAIT_BITS = ['httpLabel', 'idempotent', 'idempotencyToken', 'sensitive', 'httpPayload', 'httpResponseCode']

/** The SDK adds this copy of a header to S3's responses. It is not on the wire. */
const CLIENT_ONLY_MEMBER = 'ExpiresString'

const packageOf = (serviceId) => `@aws-sdk/client-${serviceId.toLowerCase().replaceAll(' ', '-')}`

const traitsOf = (traits = 0) =>
  typeof traits === 'object' ? traits : Object.fromEntries(TRAIT_BITS.map((name, bit) => [name, (traits >> bit) & 1]))

/** A reference is a schema, a function that returns one, or a pair of a reference and the traits of a member. */
const dereference = (reference, traits = {}) => {
  if (typeof reference === 'function') return dereference(reference(), traits)
  const isPair = Array.isArray(reference) && reference.length === 2
  return isPair ? dereference(reference[0], traitsOf(reference[1])) : { schema: reference, traits }
}

const bindingOf = (name, traits) => {
  if (traits.httpLabel) return { location: 'uri', locationName: name }
  if (traits.httpHeader) return { location: 'header', locationName: traits.httpHeader }
  if (traits.httpQuery) return { location: 'querystring', locationName: traits.httpQuery }
  if (traits.httpPrefixHeaders) return { location: 'headers', locationName: traits.httpPrefixHeaders }
  return { locationName: traits.xmlName ?? traits.jsonName }
}

const textsIn = (folder) =>
  readdirSync(folder).map((file) => [file.replace(/\.d\.ts$/, ''), readFileSync(join(folder, file), 'utf8')])

/** The schemas lack enumerations, kinds of numbers and the errors of operations. The type declarations have them. */
const readDeclarations = (folder) => {
  const memberTypes = new Map()
  for (const [, documented] of textsIn(join(folder, 'dist-types/models'))) {
    const text = documented.replaceAll(/\/\*\*.*?\*\/\r?\n/gs, '')
    for (const [, owner, body] of text.matchAll(/^export interface (\w+) \{\r?\n(.*?)^\}/gms)) {
      for (const [, name, type] of body.matchAll(/(\w+)\??:([^;]+);/g)) memberTypes.set(`${owner}.${name}`, type)
    }
  }
  const [wholeNumbers, errors] = [new Map(), new Map()]
  for (const [command, text] of textsIn(join(folder, 'dist-types/commands'))) {
    for (const [, name, kind] of text.matchAll(/(\w+): Number\("(int|long)"\)/g)) {
      wholeNumbers.set(name, kind === 'int' ? 'integer' : 'long')
    }
    const thrown = [...text.matchAll(/@throws \{@link (\w+)\} \(/g)].map(([, name]) => name)
    errors.set(command.replace(/Command$/, ''), thrown)
  }
  if (memberTypes.size === 0) throw new Error(`The type declarations in ${folder} have an unknown format.`)
  return { memberTypes, wholeNumbers, errors }
}

/** Collects shapes. The SDK does not name scalars and lists of them, so they get names that start with `Sdk`. */
const shapeCollector = (sdk, { memberTypes, wholeNumbers }) => {
  const shapes = {}
  const exportNames = new Map(Object.entries(sdk).map(([name, value]) => [value, name.slice(0, -1)]))
  const add = (name, shape) => {
    shapes[name] = shape
    return name
  }
  const addScalar = (code, place, sensitive) => {
    if (SCALARS[code] === undefined) throw new Error(`The member ${place.name} has the unknown type ${code}.`)
    const enumName = place.declared.match(/\w+/g)?.findLast((word) => typeof sdk[word] === 'object')
    if (code === 0 && enumName) return add(enumName, { type: 'string', enum: Object.values(sdk[enumName]) })
    const type = (code === 1 && wholeNumbers.get(place.name)) || SCALARS[code].type
    const name = ['Sdk', sensitive && 'sensitive', SCALARS[code].timestampFormat, code === 42 && 'streaming', type]
      .map((word) => (word ? word[0].toUpperCase() + word.slice(1) : ''))
      .join('')
    return add(name, { ...SCALARS[code], type, sensitive })
  }
  const addCollection = (kind, references, place, name) => {
    const [first, value] = references.map((reference, index) =>
      memberOf(reference, kind === MAP && index === 0 ? { ...place, declared: '' } : place),
    )
    const unnamed = `Sdk${(value ?? first).shape.replace(/^Sdk/, '')}${kind === LIST ? 'List' : 'Map'}`
    return add(name ?? unnamed, kind === LIST ? { type: 'list', member: first } : { type: 'map', key: first, value })
  }
  const addStructure = (schema) => {
    const [kind, , name, rawTraits, names, references, requiredCount = 0] = schema
    if (name in shapes) return name
    const { error, httpError, awsQueryError, xmlName, sensitive } = traitsOf(rawTraits)
    const members = {}
    add(name, {
      type: 'structure',
      members,
      required: requiredCount > 0 ? names.slice(0, requiredCount) : undefined,
      payload: names.find((_, index) => dereference(references[index]).traits.httpPayload),
      locationName: xmlName,
      sensitive: sensitive ? true : undefined,
      union: kind === UNION || undefined,
      exception: kind === ERROR || undefined,
      fault: error === 'server' || undefined,
      error: httpError && { code: awsQueryError?.[0], httpStatusCode: httpError },
    })
    for (const [index, member] of names.entries()) {
      if (member === CLIENT_ONLY_MEMBER) continue
      const declared = memberTypes.get(`${exportNames.get(schema)}.${member}`) ?? ''
      members[member] = memberOf(references[index], { name: member, declared })
    }
    return name
  }
  const addShape = (schema, place, sensitive) => {
    if (schema === 'unit') return addScalar(15, place)
    if (typeof schema === 'number') {
      if (schema & MAP_BIT) return addCollection(MAP, [0, schema ^ MAP_BIT], place)
      return schema & LIST_BIT ? addCollection(LIST, [schema ^ LIST_BIT], place) : addScalar(schema, place, sensitive)
    }
    const [kind, , name, traits, ...references] = schema
    if (kind === SIMPLE) return addShape(references[0], place, traitsOf(traits).sensitive ? true : undefined)
    if (kind === LIST || kind === MAP) return addCollection(kind, references, place, name)
    if (kind === STRUCTURE || kind === UNION || kind === ERROR) return addStructure(schema)
    throw new Error(`The shape ${name} has the unknown kind ${kind}.`)
  }
  const memberOf = (reference, place) => {
    const { schema, traits } = dereference(reference)
    return {
      shape: addShape(schema, place),
      ...bindingOf(place.name, traits),
      queryName: traits.ec2QueryName,
      flattened: traits.xmlFlattened ? true : undefined,
      xmlAttribute: traits.xmlAttribute ? true : undefined,
      idempotencyToken: traits.idempotencyToken ? true : undefined,
    }
  }
  return { shapes, addStructure }
}

const readModel = (require, serviceId) => {
  const manifest = require.resolve(`${packageOf(serviceId)}/package.json`)
  const sdk = require(packageOf(serviceId))
  const declarations = readDeclarations(dirname(manifest))
  const { shapes, addStructure } = shapeCollector(sdk, declarations)
  const rootOf = (reference) => {
    const { schema } = dereference(reference)
    return Array.isArray(schema) ? { shape: addStructure(schema) } : undefined
  }
  const operations = {}
  for (const schema of Object.values(sdk).filter((each) => Array.isArray(each) && each[0] === OPERATION)) {
    const [, , name, traits, input, output] = schema
    const [method = 'POST', requestUri = '/', responseCode] = traitsOf(traits).http ?? []
    operations[name] = {
      http: { method, requestUri, responseCode },
      input: rootOf(input),
      output: rootOf(output),
      errors: declarations.errors.get(name).flatMap((error) => rootOf(sdk[`${error}$`]) ?? []),
    }
  }
  if (Object.keys(operations).length === 0) throw new Error(`${packageOf(serviceId)} exports no operation schemas.`)
  const Client = Object.values(sdk).find(
    (each) => typeof each === 'function' && Object.getPrototypeOf(each) === sdk.__Client,
  )
  const { protocol, protocolSettings } = new Client({ region: 'us-east-1' }).config
  const { defaultNamespace: namespace, serviceTarget, version: apiVersion } = protocolSettings
  const source = `${packageOf(serviceId)} ${require(manifest).version}`
  return { source, protocol: protocol.getShapeId(), namespace, serviceTarget, apiVersion, operations, shapes }
}

/** The cache is empty, because npm falls back to cached versions when it cannot reach the registry. */
const installNewest = (folder, serviceIds) => {
  writeFileSync(join(folder, 'package.json'), '{}')
  const options = ['--prefix', folder, '--cache', join(folder, 'cache'), '--ignore-scripts', '--no-audit', '--no-fund']
  const packages = ['@aws-sdk/core', ...serviceIds.map(packageOf)].map((name) => `${name}@latest`)
  const npm = spawnSync('npm', ['install', ...options, ...packages], { encoding: 'utf8', timeout: INSTALL_MILLIS_MAX })
  if (npm.status === 0) return
  const cause = npm.error?.message ?? npm.stderr.trim()
  throw new Error(`Could not install the newest AWS SDK. Check that npm can reach its registry.\n${cause}`)
}

const readSdk = (folder, serviceIds) => {
  const require = createRequire(join(resolve(folder), 'package.json'))
  return {
    protocols: Object.keys(require('@aws-sdk/core/protocols')).filter((name) => name.endsWith('Protocol')),
    models: Object.fromEntries(serviceIds.map((serviceId) => [serviceId, readModel(require, serviceId)])),
  }
}

const temporary = mkdtempSync(join(tmpdir(), 'hsmlab-aws-sdk-'))
try {
  const options = { from: { type: 'string' }, help: { type: 'boolean' } }
  const { values, positionals: serviceIds } = parseArgs({ options, allowPositionals: true })
  if (values.help) console.log(USAGE)
  else if (serviceIds.length === 0) throw new Error(USAGE)
  else {
    if (values.from === undefined) installNewest(temporary, serviceIds)
    console.log(JSON.stringify(readSdk(values.from ?? temporary, serviceIds)))
  }
} catch (error) {
  console.error(error.message)
  process.exitCode = 1
} finally {
  rmSync(temporary, { recursive: true, force: true })
}
