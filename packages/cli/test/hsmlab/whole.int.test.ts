import { cpSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { runCli, temporaryFolder } from '@hsmlab/cloudhsm-cli/testing'
import { startHere } from '@hsmlab/instance'
import { hsmlab } from '../support/run-hsmlab.ts'

type KeyPair = Readonly<{ private_key: Readonly<Record<'key-reference', string>> }>
type Life = Readonly<{ life: ReadonlyArray<Readonly<{ what: string; detail: string; hsmId: string }>> }>
type VerifyOutput = Readonly<{
  same: boolean
  compared: boolean
  logs: ReadonlyArray<Readonly<{ log: string; state: string }>>
}>

test('replay and audit cover a real instance in which a key was created and a zone was lost and healed', async (t) => {
  const data = temporaryFolder(t)
  const started = await startHere({ dataDirectory: data, port: 0, empty: false, realTime: false, environment: {} })
  if (E.isLeft(started)) return t.fail(started.left.message)
  const instance = started.right
  t.teardown(instance.stop)

  const second = await startHere({ dataDirectory: data, port: 0, empty: false, realTime: false, environment: {} })
  t.true(E.isLeft(second) && second.left.message.includes(`held by process ${process.pid}`))

  const user1 = { as: ['crypto-user', 'user1:password1'] } as const
  const args = 'key generate-asymmetric-pair ec --curve prime256v1 --public-label pub --private-label prv'
  const made = await runCli(data, args.split(' '), user1)
  t.is(made.code, 0)
  const reference = (made.data as KeyPair).private_key['key-reference']

  t.is((await hsmlab(data, 'chaos kill-az us-east-1b')).code, 0)
  t.regex((await hsmlab(data, 'status')).output, /us-east-1b {2}hsm-\w+ .*zone killed/)
  const deleted = await runCli(data, ['key', 'delete', '--filter', `key-reference=${reference}`], user1)
  t.deepEqual(deleted.data, { message: 'Key deleted successfully' })
  t.is((await hsmlab(data, 'chaos heal')).code, 0)

  const verified = (await hsmlab(data, 'replay --verify --json')).json as VerifyOutput
  t.true(verified.same && verified.compared)
  t.is(verified.logs.filter(({ log }) => log.startsWith('hsm-')).length, 3)

  const { life } = (await hsmlab(data, `replay --key ${reference} --json`)).json as Life
  // The HSMs may synchronize the key before the client replicates it.
  const ofClient = life.filter(({ what, detail }) => what !== 'inserted' || detail.startsWith('from client'))
  t.deepEqual(
    ofClient.slice(0, 2).map(({ what }) => what),
    ['generated', 'extracted'],
  )
  t.true(life.some(({ what }) => what === 'deleted'))
  t.is(new Set(life.map(({ hsmId }) => hsmId)).size, 3)

  // A label of digits is no handle, and at an earlier point it means the key that had it then.
  const generate = ['key', 'generate-symmetric', 'aes', '--label', '2027', '--key-length-bytes', '32']
  await runCli(data, generate, user1)
  const [, point] = (await hsmlab(data, 'replay --key 2027')).output.split(/ +/)
  await runCli(data, ['key', 'delete', '--filter', 'attr.label=2027'], user1)
  t.regex((await hsmlab(data, 'replay --key 2027 --at now')).output, /Neither a cluster nor KMS had this key/)
  await runCli(data, generate, user1)
  const keyAt = async (at: string) =>
    /0x\w+ {2}2027/.exec((await hsmlab(data, `replay --key 2027 --at ${at}`)).output)?.[0]
  t.is(new Set([await keyAt(`${point}`), await keyAt('now'), undefined]).size, 3)
  t.is((await hsmlab(data, 'replay --key 2028 --at now')).code, 1)
  const all = (await hsmlab(data, 'events --key 2027')).output.split(/^/m)
  for (const count of [0, 1, 2, 99])
    t.is(
      (await hsmlab(data, `events --key 2027 -n ${count}`)).output,
      all.slice(Math.max(0, all.length - count)).join(''),
    )

  const before = (await hsmlab(data, 'replay')).output
  t.regex(before, /user {2}user1 {5}crypto-user/)
  await instance.stop()

  t.is((await hsmlab(data, 'status')).code, 3)
  const stored = (await hsmlab(data, 'replay --verify --json')).json as VerifyOutput
  t.true(stored.same && !stored.compared)
  t.is((await hsmlab(data, 'audit verify')).code, 0)
  t.regex((await hsmlab(data, 'audit show')).output, /Opcode : CN_GENERATE_KEY_PAIR \(0x19\)/)

  const [zone = ''] = readdirSync(join(data, 'hsm'))
  const [hsm = '', other = ''] = [zone, readdirSync(join(data, 'hsm'))[1] ?? ''].map(
    (name) => readdirSync(join(data, 'hsm', name))[0],
  )
  cpSync(join(data, 'hsm', zone, hsm, 'log'), join(data, 'hsm', 'us-east-1b', other, 'log'), { recursive: true })
  const tampered = await hsmlab(data, 'replay --verify')
  t.is(tampered.code, 1)
  t.regex(tampered.output, new RegExp(`${other}  NOT REPLAYED: `))
})

test('replay at the start of history shows an empty state', async (t) => {
  const data = temporaryFolder(t)
  const started = await startHere({ dataDirectory: data, port: 0, empty: true, realTime: false, environment: {} })
  if (E.isLeft(started)) return t.fail(started.left.message)
  t.teardown(started.right.stop)
  t.is((await hsmlab(data, 'replay --at 0')).output, 'There was nothing yet.\n')
  const beyond = await hsmlab(data, 'replay --at 1000000')
  t.is(beyond.code, 1)
  t.regex(beyond.errors, /holds \d+ records, not 1000000/)
  t.regex((await hsmlab(data, 'status')).output, /No cluster\. .* create a cluster with: aws .* --endpoint-url /)
  t.is((await hsmlab(data, 'replay --key 0x1')).errors, 'hsmlab: No HSM ever held a key 0x0000000000000001.\n')
})
