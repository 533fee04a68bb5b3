import test from 'ava'
import { allow, deny, PARTNER, to, verdict } from '@hsmlab/aws-front/testing'
import { element, shareLab } from './lab.ts'

const withIam = shareLab(test)
const withoutIam = shareLab(test, false)

for (const [mode, shared] of [
  ['with', withIam],
  ['without', withoutIam],
] as const) {
  test(`${mode} an IAM file, an account that the key policy trusts can create grants, attach volumes and read the rotation status`, async (t) => {
    const lab = await shared()
    const KeyId = await lab.newKey({}, allow('kms:*', to(PARTNER)))
    const { kms, ec2 } = lab.as('guest')
    const grant = { KeyId, GranteePrincipal: `arn:aws:iam::${PARTNER}:root`, Operations: ['Decrypt' as const] }
    t.is(await verdict(kms.createGrant(grant)), 'allowed')
    t.is(await verdict(kms.getKeyRotationStatus({ KeyId })), 'allowed')
    const volume = await ec2('CreateVolume', {
      AvailabilityZone: 'us-east-1a',
      Size: '1',
      Encrypted: 'true',
      KmsKeyId: KeyId,
    })
    const instance = await ec2('RunInstances', { ImageId: 'ami-12345678', MinCount: '1', MaxCount: '1' })
    const attachment = {
      VolumeId: element(volume, 'volumeId'),
      InstanceId: element(instance, 'instanceId'),
      Device: '/dev/sdf',
    }
    t.is(await verdict(ec2('AttachVolume', attachment)), 'allowed')
  })
}

test('every step of a multipart upload under a KMS key needs kms:Decrypt', async (t) => {
  const lab = await withIam()
  const object = { Bucket: await lab.newBucket(), Key: 'file' }
  const { s3: owner } = lab.owner
  await owner.putObject({ ...object, Key: 'source', Body: 'a' })
  const encryption = { ServerSideEncryption: 'aws:kms', SSEKMSKeyId: await lab.newKey() } as const
  const upload = { ...object, UploadId: (await owner.createMultipartUpload({ ...object, ...encryption })).UploadId }
  const Parts = [{ PartNumber: 1, ETag: (await owner.uploadPart({ ...upload, PartNumber: 1, Body: 'a' })).ETag }]
  const { s3 } = await lab.limitedTo(allow('*'), deny('kms:Decrypt'))
  t.is(await verdict(s3.uploadPart({ ...upload, PartNumber: 2, Body: 'a' })), 'denied')
  t.is(await verdict(s3.uploadPartCopy({ ...upload, PartNumber: 2, CopySource: `${object.Bucket}/source` })), 'denied')
  t.is(await verdict(s3.listParts(upload)), 'denied')
  t.is(await verdict(s3.completeMultipartUpload({ ...upload, MultipartUpload: { Parts } })), 'denied')
  t.is(await verdict(owner.completeMultipartUpload({ ...upload, MultipartUpload: { Parts } })), 'allowed')
})
