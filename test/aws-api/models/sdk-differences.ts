import { type Member, type ServiceModel, type Shape, shapeOf } from '@hsmlab/aws-front'
import { NODE } from '@hsmlab/ports/programs'
import { read, root } from '../../support/repository.ts'
import { run } from '../../support/run.ts'

/** A model of the AWS SDK for JavaScript, as `scripts/aws/read-aws-sdk.mjs` prints it. */
export type SdkModel = Readonly<{
  source: string
  /** The shape id of the protocol that the SDK uses by default. */
  protocol: string
  namespace: string
  serviceTarget: string
  apiVersion: string
  operations: Readonly<Record<string, Readonly<{ input?: Member; output?: Member; errors: ReadonlyArray<Member> }>>>
  shapes: Readonly<Record<string, Shape>>
}>
export type Sdk = Readonly<{ protocols: ReadonlyArray<string>; models: Readonly<Record<string, SdkModel>> }>

const READ_MILLIS_MAX = 900_000

/** The SDK's protocol classes that we have reviewed. */
const KNOWN_PROTOCOLS = [
  'AwsEc2QueryProtocol',
  'AwsJson1_0Protocol',
  'AwsJson1_1Protocol',
  'AwsJsonRpcProtocol',
  'AwsQueryProtocol',
  'AwsRestJsonProtocol',
  'AwsRestXmlProtocol',
  'AwsSmithyRpcV2CborProtocol',
  // Not implemented: it is not the default of any service that hsmlab has. A change of a default is reported.
  'AwsSmithyRpcV2JsonProtocol',
]

/** Reads the SDK in `folder`, or installs the newest. Rejects with the cause if that fails. */
export const readSdk = async (
  serviceIds: ReadonlyArray<string>,
  { folder, env = process.env }: Readonly<{ folder?: string; env?: NodeJS.ProcessEnv }> = {},
): Promise<Sdk> => {
  const args = ['scripts/aws/read-aws-sdk.mjs', ...(folder === undefined ? [] : ['--from', folder]), ...serviceIds]
  const { status, stdout, stderr } = await run(NODE, args, { cwd: root, env, millisMax: READ_MILLIS_MAX })
  if (status !== 0) throw new Error(`The models were NOT compared with the AWS SDK. ${stderr}`)
  return JSON.parse(stdout.toString()) as Sdk
}

export const newProtocolsIn = ({ protocols }: Sdk): ReadonlyArray<string> =>
  protocols.filter((name) => !KNOWN_PROTOCOLS.includes(name)).map((name) => `new protocol ${name}`)

const protocolsOf = ({ protocol, jsonVersion, targetPrefix }: ServiceModel): ReadonlyArray<string> => {
  const others = {
    json: [],
    query: ['awsQuery'],
    ec2: ['ec2Query'],
    'rest-json': ['restJson1'],
    'rest-xml': ['restXml'],
  }
  return [
    ...others[protocol],
    ...(targetPrefix === undefined ? [] : [`awsJson${jsonVersion?.replace('.', '_')}`, 'rpcv2Cbor']),
  ]
}

const serviceDifferences = (ours: ServiceModel, sdk: SdkModel): ReadonlyArray<string> => [
  ...(protocolsOf(ours).includes(sdk.protocol.split('#')[1] ?? '') ? [] : [`new protocol ${sdk.protocol}`]),
  ...(sdk.apiVersion === ours.apiVersion ? [] : [`new API version ${sdk.apiVersion}`]),
  ...(sdk.namespace === ours.namespace ? [] : [`new namespace ${sdk.namespace}`]),
  ...(ours.targetPrefix?.endsWith(sdk.serviceTarget) === false ? [`new service name ${sdk.serviceTarget}`] : []),
]

/** The operations, members and values that the SDK has and our model lacks, except operations that the last refresh omitted on purpose. */
export const differencesFrom = (ours: ServiceModel, sdk: SdkModel): ReadonlyArray<string> => {
  const found = new Set(serviceDifferences(ours, sdk))
  const visited = new Set<string>()
  const compare = (ourName: string | undefined, { shape: name }: Member): void => {
    if (visited.has(`${ourName} ${name}`)) return
    visited.add(`${ourName} ${name}`)
    const own: Shape = ourName === undefined ? { type: 'structure' } : shapeOf(ours, ourName)
    const theirs = shapeOf(sdk, name)
    for (const value of theirs.enum ?? [])
      if (own.enum?.includes(value) === false) found.add(`new value ${name}=${value}`)
    for (const part of ['member', 'key', 'value'] as const) {
      if (own[part] && theirs[part]) compare(own[part].shape, theirs[part])
    }
    for (const [memberName, member] of Object.entries(theirs.members ?? {})) {
      const known = own.members?.[memberName]
      if (known === undefined) found.add(`new member ${name}.${memberName}`)
      else compare(known.shape, member)
    }
  }
  const omitted = (JSON.parse(read('test/aws-api/models/omitted-operations.json')) as Record<string, string>)[
    ours.serviceId
  ]
  const knownOperations = new Set(omitted?.split(' '))
  for (const [name, { input, output, errors }] of Object.entries(sdk.operations)) {
    const own = ours.operations[name]
    if (own === undefined) {
      if (!knownOperations.has(name)) found.add(`new operation ${name}`)
      continue
    }
    if (input !== undefined) compare(own.input, input)
    if (output !== undefined) compare(own.output, output)
    for (const { shape } of errors) if (own.errors?.includes(shape) !== true) found.add(`new error ${shape} of ${name}`)
  }
  return [...found]
}
