import { randomBytes } from 'node:crypto'
import { readFile, writeFile } from 'node:fs/promises'
import test, { type ExecutionContext } from 'ava'
import { startProduct } from '../support/product.ts'
import { run } from '../support/run.ts'
import { optionalTool } from '../support/tools.ts'

/** Runs an application with the variables of `hsmlab env`, for a user without `AWS_CA_BUNDLE`. */
const withApplication = async (t: ExecutionContext, name: 'rclone' | 'cosign') => {
  const program = optionalTool(t, name)
  if (program === undefined) return undefined
  const product = await startProduct(t, '--empty')
  const own = { HOME: product.folder, AWS_CA_BUNDLE: undefined, AWS_EC2_METADATA_DISABLED: 'true' }
  const does = async (...args: ReadonlyArray<string>): Promise<void> => {
    const { status, text } = await run(program, args, { cwd: product.folder, env: { ...product.env, ...own } })
    t.is(status, 0, text)
  }
  return { ...product, does, port: new URL(product.ready.endpoint).port }
}

test('rclone, configured as for AWS, uploads a multipart file over HTTPS and downloads it', async (t) => {
  const product = await withApplication(t, 'rclone')
  if (product === undefined) return
  const { does, file, port } = product
  const bucket = `:s3,provider=AWS,env_auth,force_path_style,endpoint='https://127.0.0.1:${port}':copies`
  const bytes = randomBytes(12_000_000)
  await writeFile(file('large'), bytes)
  await writeFile(file('small'), 'small')
  for (const name of ['large', 'small']) await does('copy', '--s3-upload-cutoff', '5M', name, bucket)
  await does('copy', bucket, 'back')
  t.true(bytes.equals(await readFile(file('back/large'))))
  t.is(await readFile(file('back/small'), 'utf8'), 'small')
})

test('cosign signs over HTTPS with a key whose name includes the endpoint', async (t) => {
  const product = await withApplication(t, 'cosign')
  if (product === undefined) return
  const { does, file, port } = product
  const key = `awskms://localhost:${port}/alias/releases`
  await writeFile(file('release'), 'Version 1.0')
  await does('generate-key-pair', '--kms', key)
  await does(
    'sign-blob',
    '--key',
    key,
    '--use-signing-config=false',
    '--tlog-upload=false',
    '--bundle',
    'bundle',
    'release',
  )
  await does('verify-blob', '--key', 'cosign.pub', '--insecure-ignore-tlog', '--bundle', 'bundle', 'release')
})
