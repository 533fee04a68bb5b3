import { type Program, spawnSync } from '@hsmlab/ports/programs'

/** A shape as botocore describes it. Members refer to their shapes by name. */
type Shape = Readonly<{
  type: 'structure' | 'list' | 'map' | 'string' | 'boolean' | 'integer' | 'timestamp' | 'blob'
  members?: Readonly<Record<string, ShapeReference>>
  required?: ReadonlyArray<string>
  member?: ShapeReference
  value?: ShapeReference
  min?: number
  max?: number
  pattern?: string
  enum?: ReadonlyArray<string>
  exception?: boolean
  fault?: boolean
}>
type ShapeReference = Readonly<{ shape: string }>
type Operation = Readonly<{ input: ShapeReference; output: ShapeReference; errors: ReadonlyArray<ShapeReference> }>

export type ServiceModel = Readonly<{
  operations: Readonly<Record<string, Operation>>
  shapes: Readonly<Record<string, Shape>>
}>

const PRINT = `from botocore import session
import json, sys
loader = session.get_session().get_component('data_loader')
print(json.dumps(loader.load_service_model(sys.argv[1], 'service-2')))`

/** Reads the service model from the installed botocore, which the AWS CLI and boto3 use. The repository has no copy of it. */
export const readServiceModel = (python: Program, service = 'cloudhsmv2'): ServiceModel => {
  const { stdout, stderr } = spawnSync(python, ['-c', PRINT, service], {
    maxBuffer: 64 * 1024 * 1024,
  })
  if (stdout === '') throw new Error(`botocore does not tell its description of ${service}: ${stderr}`)
  return JSON.parse(stdout) as ServiceModel
}

export const shapeOf = ({ shapes }: ServiceModel, { shape }: ShapeReference): Shape => {
  const found = shapes[shape]
  if (found === undefined) throw new Error(`the description has no shape ${shape}`)
  return found
}

const JSON_TYPES: Readonly<Record<Shape['type'], (value: unknown) => boolean>> = {
  structure: (value) => typeof value === 'object' && value !== null && !Array.isArray(value),
  map: (value) => typeof value === 'object' && value !== null && !Array.isArray(value),
  list: Array.isArray,
  string: (value) => typeof value === 'string',
  blob: (value) => typeof value === 'string',
  boolean: (value) => typeof value === 'boolean',
  integer: Number.isSafeInteger,
  /** Timestamps must be epoch seconds. A value in milliseconds would exceed this bound. */
  timestamp: (value) => typeof value === 'number' && value > 0 && value < 1e11,
}

/** A pattern must match the whole value, even if it has no anchors. */
export const matches = (pattern: string, text: string): boolean => new RegExp(`^(?:${pattern})$`, 'u').test(text)

const ofText = ({ min = 0, max = Infinity, pattern, enum: values }: Shape, text: string): ReadonlyArray<string> => [
  ...(text.length < min || text.length > max ? [`has ${text.length} characters, not ${min} to ${max}`] : []),
  ...(pattern !== undefined && !matches(pattern, text) ? [`does not match ${pattern}`] : []),
  ...(values !== undefined && !values.includes(text) ? [`is none of ${values.join(', ')}`] : []),
]

/** Lists how `value` deviates from the model: wrong types, unknown or missing members, and strings that violate constraints. */
export const deviations = (
  model: ServiceModel,
  named: ShapeReference,
  value: unknown,
  path = named.shape,
): string[] => {
  const shape = shapeOf(model, named)
  if (!JSON_TYPES[shape.type](value)) return [`${path} is no ${shape.type}`]
  if (shape.type === 'string') {
    // The model's pattern for a VPC id allows only one digit, so no real VPC id matches it completely.
    const { pattern, ...loose } = shape
    const rules = named.shape === 'VpcId' ? { ...loose, pattern: `${pattern}+` } : shape
    return ofText(rules, value as string).map((what) => `${path} ${what}`)
  }
  const inside = (of: ShapeReference | undefined, member: unknown, name: string | number): string[] =>
    of === undefined ? [`${path}.${name} is unknown`] : deviations(model, of, member, `${path}.${name}`)
  if (shape.type === 'list') return (value as unknown[]).flatMap((member, i) => inside(shape.member, member, i))
  if (shape.type === 'map') {
    return Object.entries(value as object).flatMap(([name, member]) => inside(shape.value, member, name))
  }
  if (shape.type !== 'structure') return []
  const { members = {}, required = [] } = shape
  return [
    ...required.filter((name) => !(name in (value as object))).map((name) => `${path}.${name} is missing`),
    ...Object.entries(value as object).flatMap(([name, member]) => inside(members[name], member, name)),
  ]
}
