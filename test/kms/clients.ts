import { createPublicKey, publicEncrypt } from 'node:crypto'
import { buffer } from 'node:stream/consumers'
import { Readable } from 'node:stream'
import {
  GetParametersForImportCommand,
  ImportKeyMaterialCommand,
  type ImportKeyMaterialCommandInput,
  type ImportKeyMaterialCommandOutput,
  KMSClient,
} from '@aws-sdk/client-kms'
import type { ExecutionContext } from 'ava'
import { deviations, type ServiceModel, shapeOf } from '../aws-api/service-model.ts'

type Body = Readonly<Record<string, unknown>>
type Response = { statusCode: number; body: Readable }
type ObservedResponse = Readonly<{ operation: string; status: number; body: Body }>

/** Checks a response against the model. An error must be declared by the operation, and have the declared status. */
const faultsOf = (model: ServiceModel, { operation, status, body }: ObservedResponse): ReadonlyArray<string> => {
  const known = model.operations[operation]
  // The operation is newer than botocore's model.
  if (known === undefined) return []
  const { __type: error, ...members } = body
  if (error === undefined) return known.output === undefined ? [] : deviations(model, known.output, members)
  if (error === 'ValidationException' || error === 'AccessDeniedException' || error === 'ThrottlingException') return []
  const named = known.errors.find(({ shape }) => shape === error)
  if (named === undefined) return [`${operation} does not know ${JSON.stringify(error)}`]
  const expected = shapeOf(model, named).fault === true ? 500 : 400
  return status === expected ? [] : [`${JSON.stringify(error)} has the status ${status}`]
}

/** An AWS SDK client that validates every response against the model before parsing it. */
export const checkedClient = (
  t: Pick<ExecutionContext, 'deepEqual'>,
  endpoint: string,
  model: ServiceModel | undefined,
  { accessKeyId = '000000000000', region = 'us-east-1' } = {},
): KMSClient => {
  const client = new KMSClient({ endpoint, region, credentials: { accessKeyId, secretAccessKey: 'x' }, maxAttempts: 1 })
  if (model === undefined) return client
  client.middlewareStack.add(
    (next, context) => async (args) => {
      const result = await next(args)
      const response = result.response as Response
      const bytes = await buffer(response.body)
      response.body = Readable.from([bytes])
      const operation = String(context.commandName).replace(/Command$/, '')
      const body = (bytes.length === 0 ? {} : JSON.parse(bytes.toString())) as Body
      t.deepEqual(
        faultsOf(model, { operation, status: response.statusCode, body }),
        [],
        `${operation}: ${bytes.toString()}`,
      )
      return result
    },
    { step: 'deserialize', priority: 'low' },
  )
  return client
}

/** Imports the bytes of a symmetric key. */
export const importInto = async (
  client: KMSClient,
  KeyId: string | undefined,
  bytes: Uint8Array,
  more: Partial<ImportKeyMaterialCommandInput> = {},
): Promise<ImportKeyMaterialCommandOutput> => {
  const wanted = { KeyId, WrappingAlgorithm: 'RSAES_OAEP_SHA_256', WrappingKeySpec: 'RSA_2048' } as const
  const parameters = await client.send(new GetParametersForImportCommand(wanted))
  const key = createPublicKey({ key: Buffer.from(parameters.PublicKey ?? []), format: 'der', type: 'spki' })
  return client.send(
    new ImportKeyMaterialCommand({
      KeyId,
      ImportToken: parameters.ImportToken,
      EncryptedKeyMaterial: publicEncrypt({ key, oaepHash: 'sha256' }, bytes),
      ExpirationModel: 'KEY_MATERIAL_DOES_NOT_EXPIRE',
      ...more,
    }),
  )
}
