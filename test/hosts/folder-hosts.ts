import { cp, rm } from 'node:fs/promises'
import { CreateKeyCommand, KMSClient, ListKeysCommand } from '@aws-sdk/client-kms'
import type { ExecutionContext } from 'ava'
import { succeeds } from '../support/cluster.ts'
import { exportsOf, type Home, makeHome, type Arguments, type Owner } from '../support/instance.ts'
import { until } from '../support/until.ts'

export const tokenFor = async ({ hsmlab }: Home, ...args: Arguments): Promise<string> =>
  (await hsmlab('invite', ...args)).stdout.toString().trim()

/** A folder that simulates another host. Its processes are stopped when the test ends. */
export const otherHost = async (t: Owner): Promise<Home> => {
  const home = await makeHome(t)
  t.teardown(async () => void (await home.hsmlab('down')))
  return home
}

/** Starts the service of a host's data folder in the background. */
export const join = (t: ExecutionContext, host: Home, ...args: Arguments): Promise<void> =>
  succeeds(t, host, 'join', '--detach', '--port', '0', ...args)

/** Moves a service to a new host. */
export const move = async (t: ExecutionContext, operator: Home, service: string): Promise<Home> => {
  const host = await otherHost(t)
  await join(t, host, await tokenFor(operator, service))
  return host
}

/** A new host with a copy of a stopped host's data folder. */
export const copyOf = async (t: ExecutionContext, { data }: Home): Promise<Home> => {
  const host = await otherHost(t)
  await cp(data, host.data, { recursive: true, filter: (path) => !path.endsWith('.sock') })
  return host
}

/** Stops a service, copies its data folder, and starts it again. */
export const backUp = async (t: ExecutionContext, host: Home): Promise<Home> => {
  await succeeds(t, host, 'down')
  const backup = await copyOf(t, host)
  await join(t, host)
  return backup
}

/** Simulates the loss of a host and its disk. */
export const lose = async (t: ExecutionContext, host: Home): Promise<void> => {
  await succeeds(t, host, 'down')
  await rm(host.data, { recursive: true })
}

export const expectRefusal = async (
  t: ExecutionContext,
  { asked }: Home,
  code: string,
  ...args: Arguments
): Promise<unknown> => t.like(await asked(...args), { error: { code } })

export const allConnected = (home: Home) =>
  until(home.status, ({ services = [] }) => services.every(({ isConnected }) => isConnected))

export const endpointOf = async ({ hsmlab }: Home): Promise<string> => {
  const { text, stdout } = await hsmlab('env')
  const endpoint = exportsOf(stdout.toString())['AWS_ENDPOINT_URL'] ?? ''
  if (endpoint === '') throw new Error(`hsmlab env names no endpoint: ${text}`)
  return endpoint
}

/** The settings of an AWS client for the endpoint that `hsmlab env` prints on a host. */
export const awsOn = async (host: Home) => ({
  endpoint: await endpointOf(host),
  region: 'us-east-1',
  credentials: { accessKeyId: '000000000000', secretAccessKey: 'hsmlab' },
})

const withKms = async <A>(host: Home, use: (kms: KMSClient) => Promise<A>): Promise<A> => {
  const kms = new KMSClient(await awsOn(host))
  return use(kms).finally(() => kms.destroy())
}

export const createKmsKey = (host: Home): Promise<string> =>
  withKms(host, async (kms) => (await kms.send(new CreateKeyCommand({}))).KeyMetadata?.KeyId ?? '')

/** Checks which of these KMS keys exist. */
export const hasKmsKeys = (host: Home, ...ids: Arguments): Promise<ReadonlyArray<boolean>> =>
  withKms(host, async (kms) => {
    const { Keys = [] } = await kms.send(new ListKeysCommand({}))
    return ids.map((id) => Keys.some(({ KeyId }) => KeyId === id))
  })

/** Asserts that `status` and `audit verify` both report the loss, and that the latter exits with 4. */
export const lossIsNamed = async (t: ExecutionContext, { hsmlab }: Home, text: RegExp): Promise<void> => {
  t.regex((await hsmlab('status')).text, text)
  const verified = await hsmlab('audit', 'verify')
  t.regex(verified.text, text)
  t.is(verified.status, 4)
}
