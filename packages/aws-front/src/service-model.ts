/** Microseconds since 1970, UTC: how operations see timestamps. */
export type Micros = number

/** A member of a structure, or the element of a list or map. Names are those of botocore's service models. */
export type Member = Readonly<{
  shape: string
  /** Its name on the wire, where that is another one. */
  locationName?: string
  /** Where REST protocols have it; left out, in the body. */
  location?: 'header' | 'headers' | 'querystring' | 'uri' | 'statusCode'
  queryName?: string
  flattened?: boolean
  streaming?: boolean
  timestampFormat?: string
  xmlAttribute?: boolean
  xmlNamespace?: string
  idempotencyToken?: boolean
}>

export type ShapeType =
  | 'structure'
  | 'list'
  | 'map'
  | 'string'
  | 'character'
  | 'integer'
  | 'long'
  | 'double'
  | 'float'
  | 'boolean'
  | 'blob'
  | 'timestamp'

export type Shape = Readonly<{
  type: ShapeType
  members?: Readonly<Record<string, Member>>
  required?: ReadonlyArray<string>
  member?: Member
  key?: Member
  value?: Member
  enum?: ReadonlyArray<string>
  /** Of a text its length, of a list or map its size, of a number its value. */
  min?: number
  max?: number
  pattern?: string
  /** A number is accepted for its text. Set by services, never by AWS's model. */
  takesNumbers?: boolean
  flattened?: boolean
  /** The member that is the whole body in REST protocols. */
  payload?: string
  sensitive?: boolean
  streaming?: boolean
  timestampFormat?: string
  locationName?: string
  xmlNamespace?: string
  union?: boolean
  wrapper?: boolean
  exception?: boolean
  fault?: boolean
  error?: Readonly<{ code?: string; httpStatusCode?: number }>
}>

export type OperationModel = Readonly<{
  method: string
  /** With labels and constant parameters: `/{Bucket}/{Key+}?tagging`. */
  path: string
  status?: number
  input?: string
  output?: string
  resultWrapper?: string
  errors?: ReadonlyArray<string>
  /** AWS takes it without a signature. */
  isUnsigned?: boolean
  /** Bytes of the largest document that the request may bring. Set by services, as is the next one. */
  documentSizeMax?: number
  /** An XML element that the model does not have is refused, not ignored. */
  refusesUnknown?: boolean
}>

export type ProtocolName = 'json' | 'query' | 'ec2' | 'rest-json' | 'rest-xml'

/** What AWS's model says of a service: `scripts/make-aws-model` writes it. */
export type ServiceModel<Name extends string = string> = Readonly<{
  title: string
  /** By which signatures name it. */
  signingName: string
  /** By which IAM names it, if that is not the signing name. */
  actionPrefix?: string
  /** By which SDKs name it: `CloudHSM V2`. */
  serviceId: string
  apiVersion: string
  endpointPrefix: string
  protocol: ProtocolName
  /** The service accepts AWS JSON and CBOR besides the query protocol. */
  isQueryCompatible?: boolean
  jsonVersion?: string
  /** `X-Amz-Target` up to the dot. */
  targetPrefix?: string
  /** Of the service's Smithy shapes: `com.amazonaws.kms`. */
  namespace?: string
  xmlNamespace?: string
  operations: Readonly<Record<Name, OperationModel>>
  shapes: Readonly<Record<string, Shape>>
}>

/** An operation as IAM names it: `kms:Decrypt`. */
export const actionOf = ({ signingName, actionPrefix = signingName }: ServiceModel, operation: string): string =>
  `${actionPrefix}:${operation}`

export const actionsIn = (model: ServiceModel): ReadonlyArray<string> =>
  Object.keys(model.operations).map((operation) => actionOf(model, operation))

type Shapes = Pick<ServiceModel, 'shapes'>

export const shapeOf = ({ shapes }: Shapes, name: string): Shape => {
  const shape = shapes[name]
  if (shape === undefined) throw new Error(`the model has no shape ${name}`)
  return shape
}

type NamedMember = readonly [name: string, member: Member]
const entries = new WeakMap<Shape, ReadonlyArray<NamedMember>>()

/** The members of a structure with their names. Every call of an operation asks for them. */
export const membersOf = (shape: Shape): ReadonlyArray<NamedMember> => {
  const known = entries.get(shape)
  if (known !== undefined) return known
  const found = Object.entries(shape.members ?? {})
  entries.set(shape, found)
  return found
}
