import { randomBytes } from 'node:crypto'
import { mkdir, readdir, readFile, writeFile } from 'node:fs/promises'
import { request } from 'node:http'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { leaveOut } from '@hsmlab/ports/programs'
import { until } from '../support/until.ts'
import { type Home, makeHome, type Running, up } from '../support/instance.ts'
import { run } from '../support/run.ts'
import { type SmallDisk, smallDisk } from '../support/small-disk.ts'
import { requireTool } from '../support/tools.ts'

/** Multipart uploads of the AWS CLI begin at 8 MiB. */
const LARGE_BYTES = 9 * 1024 ** 2
const DISK_MEBIBYTES = 96

const ends: Array<() => unknown> = []
test.after.always(async () => {
  for (const end of ends.toReversed()) await end()
})
const owner = { teardown: (end: () => unknown) => void ends.push(end) }

type Lab = { readonly home: Home; readonly disk: SmallDisk | undefined; instance: Running }
let lab: Lab | undefined

test.before(async (t) => {
  const home = await makeHome(owner)
  const disk = await smallDisk({ ...owner, pass: t.pass, fail: t.fail, log: t.log }, home.data, DISK_MEBIBYTES)
  lab = { home, disk, instance: await up(owner, home, '--empty') }
})

const open = (t: ExecutionContext) => {
  const command = requireTool(t, 'aws')
  if (command === undefined || lab === undefined) return undefined
  const { home } = lab
  const now = lab
  const aws = async (...args: ReadonlyArray<string>) => {
    const env = { ...process.env, ...now.instance.env, AWS_MAX_ATTEMPTS: '1', AWS_EC2_METADATA_DISABLED: 'true' }
    return run(command, args, { cwd: home.folder, env })
  }
  const done = async (...args: ReadonlyArray<string>): Promise<string> => {
    const { status, stdout, text } = await aws(...args)
    if (status !== 0) throw new Error(`aws ${args.join(' ')}: ${text}`)
    return stdout.toString()
  }
  const api = async (...args: ReadonlyArray<string>): Promise<Record<string, unknown>> =>
    JSON.parse((await done('s3api', ...args, '--output', 'json')) || '{}') as Record<string, unknown>
  const refusal = async (...args: ReadonlyArray<string>): Promise<string> => {
    const { status, text } = await aws('s3api', ...args)
    return status === 0 ? `accepted: ${text}` : text
  }
  const write = (name: string, content: string | Uint8Array) => writeFile(home.file(name), content)
  return { lab: now, done, api, refusal, write, read: (name: string) => readFile(home.file(name)) }
}

/** Any signature is valid where IAM is off. */
const signedHeaders = () => {
  const date = new Date().toISOString().replaceAll(/[-:]|\.\d+/g, '')
  const scope = `000000000000/${date.slice(0, 8)}/us-east-1/s3/aws4_request`
  const signature = '0'.repeat(64)
  return {
    authorization: `AWS4-HMAC-SHA256 Credential=${scope}, SignedHeaders=host, Signature=${signature}`,
    'x-amz-date': date,
    'x-amz-content-sha256': 'UNSIGNED-PAYLOAD',
  }
}

test.serial('aws s3 copies, syncs, moves, lists and removes files, large ones too', async (t) => {
  const s3 = open(t)
  if (s3 === undefined) return
  const { done, write, read } = s3
  const large = randomBytes(LARGE_BYTES)
  await mkdir(join(s3.lab.home.folder, 'tree/é 😀'), { recursive: true })
  await Promise.all([write('large', large), write('tree/a b', 'one'), write('tree/é 😀/+&%.txt', 'two')])
  await done('s3', 'mb', 's3://files')
  await done('s3', 'cp', 'large', 's3://files/large')
  await done('s3', 'sync', 'tree', 's3://files/tree')
  await done('s3', 'mv', 's3://files/tree/a b', 's3://files/moved/a b')
  await done('s3', 'cp', 's3://files/large', 'copy')
  // `deepEqual` takes a minute for a buffer of this size.
  t.true(large.equals(await read('copy')))
  const list = await done('s3', 'ls', '--recursive', 's3://files/')
  t.deepEqual(
    list.match(/\d+ \S[^\n]*$/gm)?.map((line) => line.slice(line.indexOf(':') + 6).trim()),
    [`${LARGE_BYTES} large`, '3 moved/a b', '3 tree/é 😀/+&%.txt'],
  )
  await done('s3', 'sync', 's3://files/tree', 'back')
  t.is((await read('back/é 😀/+&%.txt')).toString(), 'two')
  await done('s3', 'rb', '--force', 's3://files')
  t.is(await done('s3', 'ls'), '')
})

test.serial('an object is unreadable while its KMS key is disabled', async (t) => {
  const s3 = open(t)
  if (s3 === undefined) return
  const { done, api, refusal, write, read } = s3
  const keyArn = (await done('kms', 'create-key', '--query', 'KeyMetadata.Arn', '--output', 'text')).trim()
  const object = ['--bucket', 'sealed', '--key', 'secret']
  await api('create-bucket', '--bucket', 'sealed')
  await write('secret', 'a secret')
  const encrypted = ['--server-side-encryption', 'aws:kms', '--ssekms-key-id', keyArn]
  t.like(await api('put-object', ...object, '--body', 'secret', ...encrypted), { SSEKMSKeyId: keyArn })
  await done('kms', 'disable-key', '--key-id', keyArn)
  t.regex(await refusal('get-object', ...object, 'out'), /\(KMS\.DisabledException\).* is disabled/)
  t.regex(await refusal('put-object', ...object, '--body', 'secret', ...encrypted), /KMS\.DisabledException/)
  // HEAD returns no content, so it does not need the key.
  t.like(await api('head-object', ...object), { ContentLength: 8 })
  await done('kms', 'enable-key', '--key-id', keyArn)
  await api('get-object', ...object, 'out')
  t.is((await read('out')).toString(), 'a secret')
  const headers = { ...signedHeaders(), 'x-amz-server-side-encryption': 'aws:kms' }
  const wrong = await fetch(`${s3.lab.instance.ready.endpoint}/sealed/secret`, { headers })
  t.is(wrong.status, 400)
  t.regex(await wrong.text(), /<Code>InvalidArgument</)
})

const filesIn = async ({ home }: Lab): Promise<ReadonlyArray<string>> => {
  const objects = join(home.data, 's3/objects')
  const folders = await readdir(objects)
  return (
    await Promise.all(
      folders.map(async (one) => (await readdir(join(objects, one))).map((name) => join(objects, one, name))),
    )
  ).flat()
}

const filledIn = async (now: Lab): Promise<number> => {
  const contents = await Promise.all((await filesIn(now)).map((path) => readFile(path).catch(() => Buffer.alloc(0))))
  return contents.filter(({ length }) => length > 0).length
}

test.serial('after kill -9 during a PUT, the previous object is intact', async (t) => {
  const s3 = open(t)
  if (s3 === undefined) return
  const { lab: now, api, write, read } = s3
  const object = ['--bucket', 'killed', '--key', 'k']
  await api('create-bucket', '--bucket', 'killed')
  await write('before', 'before')
  await api('put-object', ...object, '--body', 'before')
  const before = await filledIn(now)
  const headers = { ...signedHeaders(), 'content-length': LARGE_BYTES }
  const put = request(`${now.instance.ready.endpoint}/killed/k`, { method: 'PUT', headers })
  put.on('error', () => undefined)
  put.write(randomBytes(LARGE_BYTES / 2))
  await until(
    () => filledIn(now),
    (count) => count > before,
  )
  await now.instance.kill()
  put.destroy()
  now.instance = await up(owner, now.home, '--empty')
  await api('get-object', ...object, 'out')
  t.is((await read('out')).toString(), 'before')
  t.is((await filesIn(now)).length, before)
  const { status, text } = await now.home.hsmlab('replay', '--verify')
  t.is(status, 0, text)
})

test.serial('a PUT fails on a full disk, and the previous object is intact', async (t) => {
  const s3 = open(t)
  if (s3 === undefined) return
  if (s3.lab.disk === undefined) return leaveOut(t, 'only root can mount a small file system')
  const { lab: now, api, refusal, write, read } = s3
  const object = ['--bucket', 'full', '--key', 'k']
  await api('create-bucket', '--bucket', 'full')
  await write('before', 'before')
  await api('put-object', ...object, '--body', 'before')
  await write('large', randomBytes(LARGE_BYTES))
  await now.disk?.fill()
  t.regex(
    await refusal('put-object', ...object, '--body', 'large'),
    /InternalError.*(the disk is full|cannot write its log)/,
  )
  await now.disk?.clear()
  await api('get-object', ...object, 'out')
  t.is((await read('out')).toString(), 'before')
  await api('put-object', ...object, '--body', 'large')
  await api('get-object', ...object, 'out')
  t.true((await read('out')).equals(await read('large')))
})
