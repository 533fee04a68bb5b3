import { randomBytes } from 'node:crypto'
import { copyFile, mkdir, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import * as s3 from '@aws-sdk/client-s3'
import test, { type ExecutionContext } from 'ava'
import { root } from '../support/repository.ts'
import { run } from '../support/run.ts'
import { withTerraform } from '../support/terraform.ts'

const clientOf = (t: ExecutionContext, endpoint: string) => {
  const credentials = { accessKeyId: '000000000000', secretAccessKey: 'hsmlab' }
  const client = new s3.S3Client({ endpoint, region: 'us-east-1', credentials, forcePathStyle: true })
  t.teardown(() => client.destroy())
  return client
}

test('Terraform stores its state in one bucket, creates another bucket, finds no drift, and destroys it', async (t) => {
  const ready = await withTerraform(t, '--empty')
  if (ready === undefined) return
  const { terraform, instance, surroundings } = ready
  const cwd = join(instance.data, 'bucket')
  await mkdir(cwd)
  await copyFile(join(root, 'test/terraform/bucket.tf'), join(cwd, 'main.tf'))
  const env = { ...instance.env, ...surroundings }
  const does = async (wanted: number, shows: RegExp, ...args: ReadonlyArray<string>): Promise<void> => {
    const { status, text } = await run(terraform, args, { cwd, env })
    t.is(status, wanted, text)
    t.regex(text, shows)
  }
  const client = clientOf(t, instance.ready.endpoint)
  const state = { Bucket: 'states', Key: 'shop/terraform.tfstate' }
  await client.send(new s3.CreateBucketCommand({ Bucket: state.Bucket }))

  await does(0, /successfully initialized/, 'init')
  await does(0, /9 added, 0 changed, 0 destroyed/, 'apply', '-auto-approve')
  // Exit status 2 would mean drift.
  await does(0, /No changes\./, 'plan', '-detailed-exitcode')
  const sealed = await client.send(new s3.HeadObjectCommand({ Bucket: 'orders-of-the-shop', Key: 'docs/readme.txt' }))
  t.like(sealed, { ServerSideEncryption: 'aws:kms', BucketKeyEnabled: true })
  t.truthy(sealed.VersionId)

  const lock = { Bucket: state.Bucket, Key: `${state.Key}.tflock` }
  await client.send(new s3.PutObjectCommand({ ...lock, Body: '{"ID":"of a colleague"}' }))
  await does(1, /Error acquiring the state lock[^]*PreconditionFailed/, 'plan')
  await client.send(new s3.DeleteObjectCommand(lock))

  await does(0, /9 destroyed/, 'destroy', '-auto-approve')
  const { Contents } = await client.send(new s3.ListObjectsV2Command({ Bucket: state.Bucket }))
  t.deepEqual(
    Contents?.map(({ Key }) => Key),
    [state.Key],
  )
})

const LARGE_STATE = `
terraform {
  backend "s3" {
    bucket         = "states"
    key            = "large"
    region         = "us-east-1"
    use_path_style = true
  }
}
resource "terraform_data" "large" { input = sensitive(file("large")) }
`

test('Terraform stores a state of more than 10 MB with a multipart upload', async (t) => {
  const ready = await withTerraform(t, '--empty')
  if (ready === undefined) return
  const { terraform, instance, surroundings } = ready
  const cwd = join(instance.data, 'large')
  await mkdir(cwd)
  await writeFile(join(cwd, 'main.tf'), LARGE_STATE)
  await writeFile(join(cwd, 'large'), randomBytes(4_000_000).toString('base64'))
  const client = clientOf(t, instance.ready.endpoint)
  await client.send(new s3.CreateBucketCommand({ Bucket: 'states' }))

  // A user of FIPS and dual-stack endpoints gets these variables, and the manual names these two settings.
  const env = { ...instance.env, ...surroundings, AWS_USE_FIPS_ENDPOINT: 'false', AWS_USE_DUALSTACK_ENDPOINT: 'false' }
  const init = ['init', '-backend-config=use_fips_endpoint=false', '-backend-config=use_dualstack_endpoint=false']
  for (const args of [init, ['apply', '-auto-approve'], ['plan', '-detailed-exitcode']]) {
    const { status, text } = await run(terraform, args, { cwd, env })
    t.is(status, 0, text.slice(-2000))
  }
  const { ContentLength = 0, ETag = '' } = await client.send(
    new s3.HeadObjectCommand({ Bucket: 'states', Key: 'large' }),
  )
  t.true(ContentLength > 10_000_000)
  t.regex(ETag, /-\d+"$/)
})
