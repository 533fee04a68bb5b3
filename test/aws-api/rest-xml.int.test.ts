import { randomBytes } from 'node:crypto'
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { opensslEngine, serveHttp, systemClock, systemRandom } from '@hsmlab/adapter-node'
import { s3Edge } from '@hsmlab/aws-s3'
import { memoryLogger } from '@hsmlab/ports/memory'
import { awsFront, openAccess } from '@hsmlab/aws-front'
import { execute, type Program } from '@hsmlab/ports/programs'
import { requireTool } from '../support/tools.ts'
import { storage } from './s3-in-memory.ts'

const engine = opensslEngine()
test.after.always(() => engine.close())
const edge = s3Edge({ clock: systemClock, engine, bucketOf: () => undefined })

const started = async (t: ExecutionContext, command: Program) => {
  const { objects, table } = storage(edge)
  const handler = awsFront({ random: systemRandom, logger: memoryLogger(), access: openAccess }, [table])
  const server = await serveHttp(handler, { host: '127.0.0.1', port: 0, logger: memoryLogger() })
  if (E.isLeft(server)) throw new Error('no port is free')
  t.teardown(server.right.close)
  const folder = await mkdtemp(join(tmpdir(), 'hsmlab-s3-'))
  t.teardown(() => rm(folder, { recursive: true, force: true }))
  const keys = {
    AWS_ACCESS_KEY_ID: 'a',
    AWS_SECRET_ACCESS_KEY: 'b',
    AWS_DEFAULT_REGION: 'us-east-1',
    AWS_MAX_ATTEMPTS: '1',
  }
  const aws = async (...args: ReadonlyArray<string>): Promise<unknown> => {
    const options = ['--endpoint-url', server.right.url, '--output', 'json', 's3api', ...args]
    const { stdout } = await execute(command, options, { cwd: folder, env: { ...process.env, ...keys } })
    return stdout === '' ? undefined : JSON.parse(stdout)
  }
  return { aws, folder, objects }
}

test('the AWS CLI stores and reads an object that exceeds the size limit of other requests', async (t) => {
  const command = requireTool(t, 'aws')
  if (command === undefined) return
  const { aws, folder, objects } = await started(t, command)
  const bytes = randomBytes(3_000_000)
  await writeFile(join(folder, 'sent'), bytes)
  await aws('create-bucket', '--bucket', 'b')
  const object = ['--bucket', 'b', '--key', 'a folder/é&<.bin']
  await aws('put-object', ...object, '--body', 'sent', '--content-type', 'text/x-test')
  t.true((objects.get('a folder/é&<.bin')?.chunks.length ?? 0) > 1)
  t.like(await aws('get-object', ...object, 'received'), { ContentType: 'text/x-test' })
  t.true(bytes.equals(await readFile(join(folder, 'received'))))
  const { Contents } = (await aws('list-objects-v2', '--bucket', 'b', '--prefix', 'a ')) as Record<string, unknown>
  t.regex(JSON.stringify(Contents), /"Key":"a folder\/é&<\.bin","LastModified":"2026-11-24T06:00:00/)
})

test('XML requests and responses are converted, and errors have their code and status', async (t) => {
  const command = requireTool(t, 'aws')
  if (command === undefined) return
  const { aws } = await started(t, command)
  const object = ['--bucket', 'b', '--key', 'k']
  await aws('put-object', ...object)
  const TagSet = [
    { Key: 'a', Value: '<1> & 2' },
    { Key: 'b', Value: '' },
  ]
  await aws('put-object-tagging', ...object, '--tagging', JSON.stringify({ TagSet }))
  t.deepEqual(await aws('get-object-tagging', ...object), { TagSet })
  await t.throwsAsync(aws('get-object', '--bucket', 'b', '--key', 'other', 'x'), { message: /\(NoSuchKey\)/ })
  await t.throwsAsync(aws('delete-bucket', '--bucket', 'b'), {
    message: /MethodNotAllowed|is not an operation of Amazon S3/,
  })
})
