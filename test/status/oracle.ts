import { CloudHSMV2Client, DescribeClustersCommand } from '@aws-sdk/client-cloudhsm-v2'
import { CreateKeyCommand, DescribeKeyCommand, EncryptCommand, KMSClient } from '@aws-sdk/client-kms'
import { type Capability, type InstanceStatus, isAtFault } from '@hsmlab/operator-api'

export const HARMS = ['kill', 'pause', 'cut'] as const
export const NATS_SERVERS = ['a', 'b', 'c'].map((letter) => `nats-us-east-1${letter}`)

/** Something that the test has done, and hsmlab was not told. The target `nats` means all servers. */
export type Break = Readonly<{ harm: (typeof HARMS)[number] | 'chaos cut'; target: string }>

export const titleOf = (breaks: ReadonlyArray<Break>) =>
  breaks.map(({ harm, target }) => `${harm} ${target}`).join(', ')
export const componentsOf = ({ target }: Break) => (target === 'nats' ? NATS_SERVERS : [target])

/** One real call of each kind. It rejects if it fails. */
export type Calls = Record<Capability['name'], (abortSignal: AbortSignal) => Promise<unknown>>
export type CallResults = Readonly<Record<string, boolean>>

/** The calls of the AWS SDK. It connects the ready-made key store first. */
export const awsCalls = async (endpoint: string) => {
  if (!endpoint.startsWith('http://127.0.0.1:')) throw new Error(`no local endpoint: ${endpoint}`)
  const options = {
    endpoint,
    region: 'us-east-1',
    credentials: { accessKeyId: 'test', secretAccessKey: 'test' },
    maxAttempts: 1,
    requestHandler: { httpAgent: { keepAlive: false } },
  }
  const [kms, cloudhsm] = [new KMSClient(options), new CloudHSMV2Client(options)]
  const encrypt = (KeyId?: string) => new EncryptCommand({ KeyId, Plaintext: Uint8Array.of(1) })
  await kms.send(encrypt('alias/hsmlab'))
  const { CustomKeyStoreId } = (await kms.send(new DescribeKeyCommand({ KeyId: 'alias/hsmlab' }))).KeyMetadata ?? {}
  return {
    useStoreKeys: (abortSignal) => kms.send(encrypt('alias/hsmlab'), { abortSignal }),
    createStoreKeys: (abortSignal) =>
      kms.send(new CreateKeyCommand({ Origin: 'AWS_CLOUDHSM', CustomKeyStoreId }), { abortSignal }),
    useStandardKeys: async (abortSignal) => {
      const { KeyMetadata } = await kms.send(new CreateKeyCommand({}), { abortSignal })
      return kms.send(encrypt(KeyMetadata?.KeyId), { abortSignal })
    },
    manageClusters: (abortSignal) => cloudhsm.send(new DescribeClustersCommand({}), { abortSignal }),
  } satisfies Partial<Calls>
}

/** Makes all calls at once. A call that has not ended when `timeout` resolves has failed. */
export const tryCalls = async (calls: Calls, timeout: Promise<unknown>): Promise<CallResults> => {
  const aborting = new AbortController()
  const results = Object.entries(calls).map(async ([name, call]) => {
    const ended = call(aborting.signal).then(
      () => true,
      () => false,
    )
    return [name, await Promise.race([ended, timeout.then(() => false)])] as const
  })
  return Object.fromEntries(await Promise.all(results).finally(() => aborting.abort()))
}

export const isHealthy = ({ diagnosis }: InstanceStatus): boolean =>
  diagnosis?.causes.length === 0 &&
  [...diagnosis.services, ...diagnosis.natsServers, ...diagnosis.hsms].every(({ state }) => state === 'ok') &&
  diagnosis.capabilities.every(({ verdict }) => verdict === 'yes')

/** The components that a status blames, by a cause, a state or a message. An HSM stands for its node. */
const blamedIn = ({ diagnosis, clusters }: InstanceStatus): ReadonlyArray<string> => {
  const { causes = [], services = [], natsServers = [], hsms = [] } = diagnosis ?? {}
  const ofHsms = clusters
    .flatMap((cluster) => cluster.hsms)
    .filter(
      ({ hsmId, stateMessage = '' }) =>
        stateMessage.includes('does not answer') || hsms.some((each) => each.hsmId === hsmId && isAtFault(each.state)),
    )
  const names = [
    ...causes.flatMap(({ components }) => components),
    ...[...services, ...natsServers].filter(({ state }) => isAtFault(state)).map(({ name }) => name),
    ...ofHsms.map(({ availabilityZone }) => `hsm-node-${availabilityZone}`),
  ]
  return [...new Set(names)].sort()
}

export const falseBlame = (breaks: ReadonlyArray<Break>, status: InstanceStatus): ReadonlyArray<string> =>
  blamedIn(status)
    .filter((name) => !breaks.flatMap(componentsOf).includes(name))
    .map((name) => `${name} is healthy, but blamed`)

/** Every statement of the status that contradicts what the test has broken, or what its calls did. */
export const contradictions = (
  breaks: ReadonlyArray<Break>,
  status: InstanceStatus,
  results: CallResults,
): ReadonlyArray<string> => {
  const { services = [], natsServers = [], capabilities = [] } = status.diagnosis ?? {}
  const wrong = [...falseBlame(breaks, status)]
  for (const each of breaks) {
    // Without NATS, no observation can show that a service has lost its network too.
    const isHidden = each.harm === 'cut' && each.target !== 'nats' && breaks.some(({ target }) => target === 'nats')
    for (const name of componentsOf(each)) {
      const { state = 'ok' } = [...services, ...natsServers].find((row) => row.name === name) ?? {}
      if (state === 'ok') wrong.push(`${name} is broken, but called healthy`)
      if (state === 'down' && each.harm !== 'kill') wrong.push(`${name} runs, but is called down`)
      if (!isHidden && !status.diagnosis?.causes.some(({ components }) => components.includes(name)))
        wrong.push(`no cause names ${name}`)
    }
  }
  for (const [name, succeeded] of Object.entries(results)) {
    const { verdict, limit = '' } = capabilities.find((each) => each.name === name) ?? {}
    const receiver = name.endsWith('HsmKeys') ? 'client-proxy' : 'region'
    const isUnobservable = breaks.some(({ harm, target }) => harm === 'pause' && target === receiver)
    // The stated limits exclude new programs, new HSMs or a lost network. Only the first applies to the test's calls.
    const claimsSuccess = verdict === 'yes' || (verdict === 'partly' && !limit.includes('availability check'))
    // Only a running program can keep a key, and nobody has a token key before its creation.
    if (verdict === 'partly' && !succeeded && name !== 'useHsmKeys') wrong.push(`${name} is "partly", but always fails`)
    if (verdict === undefined || (verdict === 'unknown' ? !isUnobservable : claimsSuccess !== succeeded))
      wrong.push(`${name} is "${verdict}", but the call ${succeeded ? 'succeeded' : 'failed'}`)
  }
  return wrong
}
