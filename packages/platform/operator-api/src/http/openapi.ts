import * as t from 'io-ts'
import { AuditGap } from '@hsmlab/protocol'
import { RegionTime } from '../methods/control-methods.ts'
import { ActiveFault, ApiStatus, ClusterStatus, EndedFault, HsmStatus } from '../status/instance-status.ts'
import type { FaultParams } from '../faults/fault-params.ts'
import { Fault, faultKind, type FaultName, faultNames } from '../faults/faults.ts'
import { API_OPERATIONS, type ApiOperation, CONFIRM_PARAM, FOR_MILLIS_PARAM } from './http-api.ts'
import { codecSchema, type JsonSchema, paramSchema } from '../faults/json-schema.ts'
import { endangersHsm, Loss } from '../faults/losses.ts'
import { LocalError } from '../wire/messages.ts'
import { ProgramCall } from '../methods/recording-methods.ts'

/** These codecs become named types in generated clients. */
const NAMED: Readonly<Record<string, t.Any>> = {
  Status: ApiStatus,
  Cluster: ClusterStatus,
  Hsm: HsmStatus,
  AuditGap,
  ActiveFault,
  EndedFault,
  RegionTime,
  ProgramCall,
  Loss,
  Error: t.intersection([LocalError, t.partial({ losses: t.readonlyArray(Loss) })]),
}

const pointer = (name: string): string => `#/components/schemas/${name}`

const schemaOf = (codec: t.Any): JsonSchema => {
  const name = codec === Fault ? 'Fault' : Object.keys(NAMED).find((each) => NAMED[each] === codec)
  return name === undefined ? codecSchema(codec, schemaOf) : { $ref: pointer(name) }
}

const propertiesOf = (params: FaultParams): JsonSchema =>
  Object.fromEntries(Object.entries(params).map(([key, param]) => [key, paramSchema(param)]))

/** The schema name of a fault, such as `KillAzFault`. */
const typeName = (name: FaultName): string =>
  `${name.replaceAll(/(?:^|-)(\w)/g, (_all, letter: string) => letter.toUpperCase())}Fault`

const faultSchema = (name: FaultName): JsonSchema => {
  const { summary, required, optional, anyOf, atOnce } = faultKind(name)
  const params = {
    ...required,
    ...optional,
    ...(!atOnce && { forMillis: FOR_MILLIS_PARAM }),
    ...(endangersHsm(name) && { confirm: CONFIRM_PARAM }),
  }
  return {
    type: 'object',
    description: summary,
    properties: { fault: { type: 'string', const: name }, ...propertiesOf(params) },
    required: ['fault', ...Object.keys(required)],
    ...(anyOf.length > 0 && { anyOf: anyOf.map((key) => ({ required: [key] })) }),
  }
}

const json = (schema: JsonSchema): JsonSchema => ({ content: { 'application/json': { schema } } })

const bodySchema = (body: FaultParams | 'fault'): JsonSchema =>
  body === 'fault'
    ? schemaOf(Fault)
    : {
        type: 'object',
        properties: propertiesOf(body),
        required: Object.keys(body).filter((key) => body[key]?.kind !== 'flag'),
      }

const operationOf = (operationId: string, operation: ApiOperation): JsonSchema => {
  const { path, summary, query = {}, required = [], body, result } = operation
  const parameters = [
    ...(path.endsWith('{what}') ? [{ name: 'what', in: 'path', required: true, schema: { type: 'string' } }] : []),
    ...Object.entries(query).map(([name, param]) => ({
      name,
      in: 'query',
      ...(required.includes(name) && { required: true }),
      schema: paramSchema(param),
    })),
  ]
  return {
    operationId,
    summary,
    ...(parameters.length > 0 && { parameters }),
    ...(body !== undefined && { requestBody: { required: true, ...json(bodySchema(body)) } }),
    responses: {
      200: { description: 'Done.', ...json(schemaOf(result)) },
      default: { $ref: '#/components/responses/Error' },
    },
  }
}

/** The OpenAPI description of the operator's HTTP API, made from the codecs that read and write its bodies. */
export const openApiDescription = (): JsonSchema => {
  const paths: Record<string, JsonSchema> = {}
  for (const [id, operation] of Object.entries(API_OPERATIONS)) {
    const { path, method } = operation
    paths[path] = { ...paths[path], [method.toLowerCase()]: operationOf(id, operation) }
  }
  const mapping = Object.fromEntries(faultNames.map((name) => [name, pointer(typeName(name))]))
  return {
    openapi: '3.1.0',
    info: {
      title: 'hsmlab operator API',
      version: '1',
      description:
        'Faults, clock and status of a running hsmlab. `hsmlab env` prints HSMLAB_API_URL and HSMLAB_API_TOKEN. ' +
        'Names that end in Micros are microseconds; times count from 1970. Later releases may add members to responses.',
    },
    servers: [{ url: '/' }],
    security: [{ token: [] }],
    paths,
    components: {
      securitySchemes: { token: { type: 'http', scheme: 'bearer' } },
      responses: {
        Error: {
          description: 'Refused: `code` is for programs. `NotConfirmed` has `losses`.',
          ...json({ $ref: pointer('Error') }),
        },
      },
      schemas: {
        ...Object.fromEntries(Object.entries(NAMED).map(([name, codec]) => [name, codecSchema(codec, schemaOf)])),
        Fault: {
          oneOf: Object.values(mapping).map(($ref) => ({ $ref })),
          discriminator: { propertyName: 'fault', mapping },
        },
        ...Object.fromEntries(faultNames.map((name) => [typeName(name), faultSchema(name)])),
      },
    },
  }
}
