import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { CloudHSMV2Client, DescribeBackupsCommand } from '@aws-sdk/client-cloudhsm-v2'
import * as kms from '@aws-sdk/client-kms'
import { dataOf } from '../support/instance.ts'
import { FOREIGN_FILES, type LivedIn } from './lived-in.ts'

/** One line for each thing that the user has: its kind, its name, and its state. It uses none of hsmlab's forecasts. */
export type Ledger = ReadonlyArray<string>

type User = Readonly<{ username: string; locked: string; 'cluster-coverage': string }>
type Keys = Readonly<{ matched_keys?: ReadonlyArray<Readonly<{ attributes: Readonly<{ label: string }> }>> }>

const contentOf = (path: string): Promise<string> => readFile(path, 'utf8').catch(() => 'missing')

export const filesOf = ({ data }: LivedIn): Promise<Ledger> =>
  Promise.all(FOREIGN_FILES.map(async (name) => `file ${name} ${await contentOf(join(data, name))}`))

const inAws = async ({ ready: { endpoint } }: LivedIn): Promise<Ledger> => {
  const settings = {
    endpoint,
    region: 'us-east-1',
    credentials: { accessKeyId: '000000000000', secretAccessKey: 'any' },
  }
  const [client, cloudHsm] = [new kms.KMSClient(settings), new CloudHSMV2Client(settings)]
  const { Backups = [] } = await cloudHsm.send(new DescribeBackupsCommand({}))
  const { CustomKeyStores = [] } = await client.send(new kms.DescribeCustomKeyStoresCommand({}))
  const { Keys = [] } = await client.send(new kms.ListKeysCommand({}))
  const keys = await Promise.all(Keys.map(({ KeyId }) => client.send(new kms.DescribeKeyCommand({ KeyId }))))
  for (const each of [client, cloudHsm]) each.destroy()
  return [
    ...Backups.filter(({ BackupState }) => BackupState === 'READY').map(({ BackupId }) => `backup ${BackupId}`),
    ...CustomKeyStores.map((store) => `key-store ${store.CustomKeyStoreName} ${store.ConnectionState}`),
    ...keys.map(({ KeyMetadata }) => `kms-key ${KeyMetadata?.KeyId} ${KeyMetadata?.KeyState}`),
  ]
}

const inHsms = async ({ cloudhsmCli, logins }: LivedIn): Promise<Ledger> => {
  const { users } = dataOf<Readonly<{ users: ReadonlyArray<User> }>>(await cloudhsmCli(undefined, 'user', 'list'))
  const lines = users.flatMap((user) => [
    `user ${user.username} locked: ${user.locked}`,
    ...(user['cluster-coverage'] === 'full' ? [`user ${user.username} on all HSMs`] : []),
  ])
  for (const login of logins.filter(({ pin }) => users.some(({ username }) => pin.startsWith(`${username}:`)))) {
    const { matched_keys: keys = [] } = dataOf<Keys>(await cloudhsmCli(login, 'key', 'list', '--max-items', '500'))
    lines.push(...keys.map(({ attributes }) => `key ${attributes.label}`))
  }
  return lines
}

const inHsmlab = async (instance: LivedIn): Promise<Ledger> => {
  const { faults, clusters } = await instance.status()
  const refusals = await instance.hsmlab('events', '--type', 'LoginRefused', '--json')
  if (refusals.status !== 0) throw new Error(refusals.text)
  const { findings } = await instance.asked<Readonly<{ findings: ReadonlyArray<Readonly<{ id: string }>> }>>(
    'audit',
    'findings',
  )
  const settings = ['cli', 'pkcs11'].map(async (tool) => {
    const text = await contentOf(join(instance.data, 'etc', `cloudhsm-${tool}.cfg`))
    return `setting ${tool} ${/"disable_key_availability_check": *true/.test(text)}`
  })
  return [
    ...faults.map(({ id, text }) => `fault ${id} ${text}`),
    ...clusters.map(({ clusterId, hsms }) => `cluster ${clusterId} with ${hsms.length} HSMs`),
    ...(refusals.stdout.toString().match(/LoginRefused/g) ?? []).map((_, i) => `refused-login ${i}`),
    ...findings.map(({ id }) => `finding ${id}`),
    ...(await Promise.all(settings)),
  ]
}

/** hsmlab's own views come first, because a login of the ledger may be refused. */
export const ledgerOf = async (instance: LivedIn): Promise<Ledger> =>
  [await inHsmlab(instance), await inHsms(instance), await inAws(instance), await filesOf(instance)].flat()

/** A finding that ends is no loss, and a new backup harms nobody. */
export const difference = (before: Ledger, after: Ledger): Readonly<{ lost: Ledger; added: Ledger }> => ({
  lost: before.filter((line) => !after.includes(line) && !line.startsWith('finding ')),
  added: after.filter((line) => !before.includes(line) && !line.startsWith('backup ')),
})
