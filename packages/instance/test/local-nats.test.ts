import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { readLocalNats } from '../src/nats/read-local-nats.ts'

const LOCAL = { nats: ['local'], natsMonitor: [] }

/** A folder with a `nats-server` that prints `output`. */
const folderWith = async (t: ExecutionContext, output: string): Promise<string> => {
  const folder = await mkdtemp(join(tmpdir(), 'hsmlab-path-'))
  t.teardown(() => rm(folder, { recursive: true }))
  await writeFile(join(folder, 'nats-server'), `#!/bin/sh\necho '${output}'\n`, { mode: 0o755 })
  return folder
}

const read = (...[options, variables, joinHost]: Parameters<typeof readLocalNats>): string => {
  const result = readLocalNats(options, { HSMLAB_NATS_SERVER: '', ...variables }, joinHost)
  return E.isLeft(result) ? result.left.message : result.right.binary
}

test.serial('the local NATS server comes from HSMLAB_NATS_SERVER, or else from the PATH', async (t) => {
  const PATH = await folderWith(t, 'nats-server: v2.10.23')
  const named = join(PATH, 'nats-server')
  t.is(read(LOCAL, { PATH, HSMLAB_NATS_USER: 'of-another-server' }, '127.0.0.1'), 'nats-server')
  t.is(read(LOCAL, { PATH, HSMLAB_NATS_SERVER: named }), named)
  t.like(readLocalNats(LOCAL, { HSMLAB_NATS_SERVER: named }), { right: { environment: { PATH: process.env['PATH'] } } })
})

test.serial('the error for a missing or unsuitable nats-server says where to get one', async (t) => {
  const old = await folderWith(t, 'nats-server: v2.9.10')
  for (const [environment, cause] of [
    [{ PATH: join(old, 'missing') }, /no executable nats-server on the PATH/],
    [{ PATH: old }, /is version 2\.9\.10/],
    [{ PATH: await folderWith(t, 'v20.20.0') }, /does not print a NATS version/],
    [{ PATH: old, HSMLAB_NATS_SERVER: join(old, 'missing') }, /^HSMLAB_NATS_SERVER names .*no such file/],
  ] as const) {
    const message = read(LOCAL, environment)
    t.regex(message, cause)
    t.regex(message, /2\.10\.23 or newer from https:/)
  }
})

test('--nats local is refused beside other servers, their options, or an address for other hosts', (t) => {
  t.regex(read({ ...LOCAL, nats: ['local', 'nats://127.0.0.1:1'] }, {}), /but not both/)
  t.regex(read({ ...LOCAL, natsUser: 'me', natsAssumeSynced: true }, {}), /Leave out --nats-user, --nats-assume-synced/)
  t.regex(read(LOCAL, {}, '192.0.2.1'), /other hosts cannot reach it/)
})
