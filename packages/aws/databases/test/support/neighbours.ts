import * as E from 'fp-ts/lib/Either.js'
import { awsError, type CallService, type Input, type Outcome } from '@hsmlab/aws-front'
import type { Random } from '@hsmlab/ports'

export const ACCOUNT = '111122223333'
export const arnOfKey = (id: string, region = 'us-east-1'): string => `arn:aws:kms:${region}:${ACCOUNT}:key/${id}`

type Blob = Readonly<{ keyArn: string; context: string; plaintext: Uint8Array }>

const textOf = (context: unknown): string =>
  JSON.stringify(Object.entries(context as Input).sort(([a], [b]) => (a < b ? -1 : 1)))

/** A fake KMS in which every key exists, and a fake EC2 whose subnet ids contain their zone, as in `subnet-a1`. */
export const neighbours = (random: Random) => {
  const disabled = new Set<string>()
  const grants = new Set<string>()
  const asked: Array<Readonly<{ operation: string; by: string; via: string | undefined; input: Input }>> = []
  const blobs: Blob[] = []
  let granted = 0

  const encrypted = (keyArn: string, context: unknown, plaintext: Uint8Array): Uint8Array =>
    Uint8Array.of(blobs.push({ keyArn, context: textOf(context), plaintext }) - 1)
  const decrypted = (keyArn: string, context: unknown, input: Input): Outcome<Uint8Array> => {
    const blob = blobs[(input['CiphertextBlob'] as Uint8Array)[0] ?? -1]
    return blob?.keyArn === keyArn && blob.context === textOf(context)
      ? E.right(blob.plaintext)
      : E.left(awsError('InvalidCiphertextException', ''))
  }
  const use = (operation: string, keyArn: string, input: Input): Outcome<Input> => {
    if (operation === 'CreateGrant') {
      const GrantId = `grant-${(granted += 1)}`
      grants.add(GrantId)
      return E.right({ GrantId })
    }
    if (operation === 'Decrypt')
      return E.map((Plaintext) => ({ Plaintext }))(decrypted(keyArn, input['EncryptionContext'], input))
    if (operation === 'ReEncrypt') {
      const plaintext = decrypted(keyArn, input['SourceEncryptionContext'], input)
      return E.isLeft(plaintext)
        ? plaintext
        : E.right({ CiphertextBlob: encrypted(keyArn, input['DestinationEncryptionContext'], plaintext.right) })
    }
    const Plaintext = random.bytes(Number(input['NumberOfBytes'] ?? 32))
    return E.right({
      CiphertextBlob: encrypted(keyArn, input['EncryptionContext'], Plaintext),
      ...(operation === 'GenerateDataKey' && { Plaintext }),
    })
  }

  const callService: CallService = async (service, operation, input, { caller, via }) => {
    if (service === 'EC2') {
      const ids = input['SubnetIds'] as ReadonlyArray<string>
      return E.right({
        Subnets: ids.map((SubnetId) => ({ SubnetId, VpcId: 'vpc-1', AvailabilityZone: `us-east-1${SubnetId[7]}` })),
      })
    }
    asked.push({ operation, by: caller.identity.name, via, input })
    const { region } = caller.accountRegion
    const given = String(input['KeyId'] ?? input['DestinationKeyId'])
    const keyArn = given.startsWith('arn:') ? given : arnOfKey(given, region)
    if (!keyArn.includes(region)) return E.left(awsError('NotFoundException', 'Invalid arn'))
    if (operation === 'DescribeKey')
      return E.right({ KeyMetadata: { Arn: keyArn, KeyState: disabled.has(keyArn) ? 'Disabled' : 'Enabled' } })
    if (operation === 'RetireGrant') return E.right({ wasThere: grants.delete(String(input['GrantId'])) })
    return disabled.has(keyArn)
      ? E.left(awsError('DisabledException', `${keyArn} is disabled.`))
      : use(operation, keyArn, input)
  }
  return { disabled, grants, asked, callService }
}
