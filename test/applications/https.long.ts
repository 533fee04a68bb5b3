import { randomBytes } from 'node:crypto'
import { readFile, writeFile } from 'node:fs/promises'
import test, { type ExecutionContext } from 'ava'
import { startInstance } from '../support/instance.ts'
import { run } from '../support/run.ts'
import { optionalTool } from '../support/tools.ts'

/** Runs an application with the variables of `hsmlab env`, for a user without `AWS_CA_BUNDLE`. */
const withApplication = async (t: ExecutionContext, name: 'rclone' | 'cosign') => {
  const program = optionalTool(t, name)
  if (program === undefined) return undefined
  const instance = await startInstance(t, { permanent: true, args: ['--empty'] })
  const own = { HOME: instance.folder, AWS_CA_BUNDLE: undefined, AWS_EC2_METADATA_DISABLED: 'true' }
  const does = async (...args: ReadonlyArray<string>): Promise<void> => {
    const { status, text } = await run(program, args, { cwd: instance.folder, env: { ...instance.env, ...own } })
    t.is(status, 0, text)
  }
  return { ...instance, does, port: new URL(instance.ready.endpoint).port }
}

test('rclone, configured as for AWS, uploads a multipart file over HTTPS and downloads it', async (t) => {
  const instance = await withApplication(t, 'rclone')
  if (instance === undefined) return
  const { does, file, port } = instance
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
  const instance = await withApplication(t, 'cosign')
  if (instance === undefined) return
  const { does, file, port } = instance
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
