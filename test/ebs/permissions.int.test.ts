import { createHash } from 'node:crypto'
import { writeFile } from 'node:fs/promises'
import test from 'ava'
import { makeHome, up } from '../support/instance.ts'
import { run } from '../support/run.ts'
import { requireTool } from '../support/tools.ts'
import { refusal, sdkFor } from './sdk.ts'

const BLOCK_BYTES = 524_288
const ACCOUNT = '111122223333'
const KMS = ['kms:CreateGrant', 'kms:Decrypt', 'kms:DescribeKey', 'kms:GenerateDataKeyWithoutPlaintext']

const keyOf = (name: string) => ({ accessKeyId: `AKIA${name.toUpperCase().padEnd(16, '0')}`, secretAccessKey: name })
const userOf = (name: string, ...Statement: ReadonlyArray<object>) => [
  name,
  { accessKeys: [keyOf(name)], policies: [{ Version: '2012-10-17', Statement }] },
]
const allow = (...Action: ReadonlyArray<string>) => ({ Effect: 'Allow', Action, Resource: '*' })

/** The policy from guides to EBS encryption: keys may be used only through EC2, and every volume must be encrypted. */
const STATEMENTS = [
  allow('ec2:*', 'ebs:*'),
  { ...allow(...KMS), Condition: { StringEquals: { 'kms:ViaService': 'ec2.us-east-1.amazonaws.com' } } },
  {
    Effect: 'Deny',
    Action: 'kms:CreateGrant',
    Resource: '*',
    Condition: { Bool: { 'kms:GrantIsForAWSResource': 'false' } },
  },
  { Effect: 'Deny', Action: 'ec2:CreateVolume', Resource: '*', Condition: { Bool: { 'ec2:Encrypted': 'false' } } },
]
const IAM = {
  accounts: {
    [ACCOUNT]: {
      root: { accessKeys: [keyOf('root')] },
      users: Object.fromEntries([userOf('operator', ...STATEMENTS), userOf('keyless', allow('ec2:*', 'ebs:*'))]),
    },
  },
}

/** botocore signs the body of a block, whereas AWS's SDKs for other languages omit its hash. */
const PYTHON = `from botocore import session
import base64, hashlib, sys
endpoint, access, secret, snapshot = sys.argv[1:]
client = session.get_session().create_client('ebs', region_name='us-east-1', endpoint_url=endpoint,
  aws_access_key_id=access, aws_secret_access_key=secret)
data = b'x' * ${BLOCK_BYTES}
client.put_snapshot_block(SnapshotId=snapshot, BlockIndex=1, BlockData=data, DataLength=len(data),
  Checksum=base64.b64encode(hashlib.sha256(data).digest()).decode(), ChecksumAlgorithm='SHA256')`

test('IAM policies control who creates and attaches encrypted volumes, and the signatures of blocks are verified', async (t) => {
  const home = await makeHome(t)
  await writeFile(home.file('iam.json'), JSON.stringify(IAM))
  const { ready } = await up(t, home, '--empty', '--iam', home.file('iam.json'))
  const client = sdkFor(t, ready.endpoint)
  const python = requireTool(t, 'botocore')
  if (client === undefined || python === undefined) return
  type CreateResponse = Readonly<{ VolumeId: string; SnapshotId: string; KeyMetadata: Readonly<{ Arn: string }> }>
  const { KeyMetadata } = await client('KMS', keyOf('root'))<CreateResponse>('createKey')
  const [ec2, ebs, keyless] = [
    client('EC2', keyOf('operator')),
    client('EBS', keyOf('operator')),
    client('EC2', keyOf('keyless')),
  ]
  const volume = { AvailabilityZone: 'us-east-1a', Size: 1 }
  const sealed = { ...volume, Encrypted: true, KmsKeyId: KeyMetadata.Arn }
  t.is(await refusal(ec2('createVolume', volume)), 'UnauthorizedOperation')
  const { VolumeId } = await ec2<CreateResponse>('createVolume', sealed)
  type RunInstancesResponse = Readonly<{ Instances: ReadonlyArray<Readonly<{ InstanceId: string }>> }>
  const { Instances } = await ec2<RunInstancesResponse>('runInstances', {
    ImageId: 'ami-12345678',
    MinCount: 1,
    MaxCount: 1,
  })
  const attachment = { VolumeId, InstanceId: Instances[0]?.InstanceId, Device: '/dev/sdf' }
  t.is(await refusal(keyless('attachVolume', attachment)), 'CustomerKeyHasBeenRevoked')
  await ec2('attachVolume', attachment)
  // Without permission on the key, CreateVolume succeeds but the volume never appears.
  const promised = await keyless<CreateResponse>('createVolume', sealed)
  t.is(await refusal(keyless('describeVolumes', { VolumeIds: [promised.VolumeId] })), 'InvalidVolume.NotFound')

  const { SnapshotId } = await ebs<CreateResponse>('startSnapshot', {
    VolumeSize: 1,
    Encrypted: true,
    KmsKeyArn: KeyMetadata.Arn,
  })
  const BlockData = Buffer.alloc(BLOCK_BYTES, 1)
  const Checksum = createHash('sha256').update(BlockData).digest('base64')
  const block = { SnapshotId, BlockIndex: 0, BlockData, DataLength: BLOCK_BYTES, Checksum, ChecksumAlgorithm: 'SHA256' }
  await ebs('putSnapshotBlock', block)
  const { accessKeyId, secretAccessKey } = keyOf('operator')
  const put = (secret: string) => run(python, ['-c', PYTHON, ready.endpoint, accessKeyId, secret, SnapshotId])
  t.is((await put(secretAccessKey)).text, '')
  t.regex((await put('wrong')).text, /InvalidSignatureException/)
  await ebs('completeSnapshot', { SnapshotId, ChangedBlocksCount: 2 })
})
