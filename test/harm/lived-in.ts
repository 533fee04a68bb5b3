import { mkdir, readFile, writeFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import * as kms from '@aws-sdk/client-kms'
import type { ExecutionContext } from 'ava'
import { checkedClient } from '../kms/clients.ts'
import { ADMIN, type CliLogin, makeHome, type PermanentInstance, up, USER1 } from '../support/instance.ts'
import type { CommandResult } from '../support/run.ts'
import { until } from '../support/until.ts'

/** An instance that somebody has used for a while. `logins`: its crypto users, with their current passwords. */
export type LivedIn = PermanentInstance & Readonly<{ logins: ReadonlyArray<CliLogin>; hsmIds: ReadonlyArray<string> }>

export const HISTORIES = ['one HSM', 'four HSMs and a key store', 'changed passwords'] as const
export type History = (typeof HISTORIES)[number]

/** Files of the user in the data folder, also in hsmlab's subfolders. */
export const FOREIGN_FILES = ['notes.txt', 'keys/prod.pem', 'audit/notes.txt', 'services/app.js', 'log/app.log']

/** A fault of the user that no run may heal. No other call meets it. */
const OWN_FAULT = ['aws', 'rds:DeleteDBSnapshot', '--latency', '1ms']

const BOB: CliLogin = { role: 'crypto-user', pin: 'bob:bobPassword1' }
const UP_ARGUMENTS: Readonly<Record<History, ReadonlyArray<string>>> = {
  'one HSM': ['--hsms', '1', '--no-key-availability-check'],
  'four HSMs and a key store': ['--hsms', '4'],
  'changed passwords': [],
}

const done = async (running: Promise<CommandResult>): Promise<void> => {
  const { status, text } = await running
  if (status !== 0) throw new Error(text)
}

const userOptions = (username: string, password: string, role = 'crypto-user'): ReadonlyArray<string> =>
  `--username ${username} --role ${role} --password ${password}`.split(' ')

export const untilHsmsAgree = (instance: PermanentInstance, count: number): Promise<unknown> =>
  until(instance.status, ({ clusters }) => {
    const hsms = clusters[0]?.hsms ?? []
    const digests = new Set(hsms.map(({ state, digest }) => (state === 'ACTIVE' ? digest : undefined)))
    return hsms.length === count && digests.size === 1 && !digests.has(undefined)
  })

const addKeyStore = async (t: ExecutionContext, instance: PermanentInstance): Promise<void> => {
  await done(instance.cloudhsmCli(ADMIN, 'user', 'create', ...userOptions('kmsuser', 'kmsPassword1')))
  const client = checkedClient(t, instance.ready.endpoint, undefined)
  const { CustomKeyStoreId } = await client.send(
    new kms.CreateCustomKeyStoreCommand({
      CustomKeyStoreName: 'orders',
      CloudHsmClusterId: instance.ready.clusters[0]?.clusterId,
      KeyStorePassword: 'kmsPassword1',
      TrustAnchorCertificate: await readFile(join(instance.data, 'customerCA.crt'), 'utf8'),
    }),
  )
  await client.send(new kms.ConnectCustomKeyStoreCommand({ CustomKeyStoreId }))
  await until(
    () => client.send(new kms.DescribeCustomKeyStoresCommand({})),
    ({ CustomKeyStores }) => CustomKeyStores?.[0]?.ConnectionState === 'CONNECTED',
  )
  await client.send(new kms.CreateKeyCommand({ Origin: 'AWS_CLOUDHSM', CustomKeyStoreId }))
}

/** HSMs do not synchronize users, so `dave` stays on the first HSM alone. */
const addUserToOneHsm = async (instance: PermanentInstance, hsmIds: ReadonlyArray<string>): Promise<void> => {
  for (const hsmId of hsmIds.slice(1)) await done(instance.hsmlab('chaos', 'kill-hsm', hsmId))
  await instance.cloudhsmCli(ADMIN, 'user', 'create', ...userOptions('dave', 'davePassword1'))
  await done(instance.hsmlab('chaos', 'heal'))
  await untilHsmsAgree(instance, hsmIds.length)
}

/** Starts a permanent instance, and gives it this history. */
export const livedIn = async (t: ExecutionContext, history: History): Promise<LivedIn> => {
  const home = await makeHome(t)
  const instance = { ...home, ...(await up(t, home, ...UP_ARGUMENTS[history])) }
  const hsms = (await home.status()).clusters[0]?.hsms ?? []
  const hsmIds = hsms.toSorted((a, b) => a.availabilityZone.localeCompare(b.availabilityZone)).map(({ hsmId }) => hsmId)
  if (history === 'one HSM') await done(home.configure('configure-cli', '--disable-key-availability-check'))
  await done(home.hsmlab('backup', 'create'))
  for (const name of ['bob', 'carol'])
    await done(home.cloudhsmCli(ADMIN, 'user', 'create', ...userOptions(name, 'bobPassword1')))
  for (const [login, label] of [
    [USER1, 'precious'],
    [BOB, 'of-bob'],
  ] as const)
    await done(
      home.cloudhsmCli(login, 'key', 'generate-symmetric', 'aes', '--label', label, '--key-length-bytes', '32'),
    )
  if (history === 'four HSMs and a key store') {
    await addKeyStore(t, instance)
    await addUserToOneHsm(instance, hsmIds)
  }
  const isChanged = history === 'changed passwords'
  for (const [username, role] of isChanged ? [['user1'], ['admin', 'admin']] : [])
    await done(home.cloudhsmCli(ADMIN, 'user', 'change-password', ...userOptions(username ?? '', 'myOwnPass1', role)))
  for (const name of FOREIGN_FILES) {
    await mkdir(dirname(join(home.data, name)), { recursive: true })
    await writeFile(join(home.data, name), 'mine')
  }
  await done(home.hsmlab('chaos', ...OWN_FAULT))
  return { ...instance, hsmIds, logins: [isChanged ? { ...USER1, pin: 'user1:myOwnPass1' } : USER1, BOB] }
}
