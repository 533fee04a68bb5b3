import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { CloudHSMV2Client, type Cluster, DescribeClustersCommand } from '@aws-sdk/client-cloudhsm-v2'
import { execute, type Program } from '@hsmlab/ports/programs'
import type { ExecutionContext } from 'ava'
import { type InstanceOptions, logLinesOf, type Owner, startInstance } from '../support/instance.ts'
import { toolOf } from '../support/tools.ts'

export const REGION = 'us-east-1'
const CREDENTIALS: Credentials = { accessKeyId: '000000000000', secretAccessKey: 'hsmlab' }
const POLL_MILLIS = 20
const TIMEOUT_MILLIS = 60_000

/** The error output of a failed command. */
export type CommandError = Readonly<{ stderr: string }>

export type Credentials = Readonly<{ accessKeyId: string; secretAccessKey: string; sessionToken?: string }>

/** Calls `startInstance`, by default with `--empty`, and adds clients: `aws`, `openssl`, `cloudhsm-cli`, and the AWS SDK. */
export const startWithClients = async (owner: Owner, options: InstanceOptions = {}) => {
  const instance = await startInstance(owner, { args: ['--empty'], ...options })
  const {
    folder,
    ready: { endpoint },
  } = instance
  const env = {
    ...process.env,
    AWS_ACCESS_KEY_ID: CREDENTIALS.accessKeyId,
    AWS_SECRET_ACCESS_KEY: CREDENTIALS.secretAccessKey,
    AWS_DEFAULT_REGION: REGION,
    AWS_ENDPOINT_URL: endpoint,
  }
  const sdkFor = (accessKeyId: string, region: string): CloudHSMV2Client =>
    new CloudHSMV2Client({ endpoint, region, credentials: { ...CREDENTIALS, accessKeyId } })
  const sdk = sdkFor(CREDENTIALS.accessKeyId, REGION)
  owner.teardown(() => sdk.destroy())

  const aws =
    (
      command: Program,
      service = 'cloudhsmv2',
      { accessKeyId, secretAccessKey, sessionToken = '' }: Credentials = CREDENTIALS,
    ) =>
    async (...args: ReadonlyArray<string>): Promise<unknown> => {
      const options = ['--endpoint-url', endpoint, '--output', 'json', service]
      const keys = {
        AWS_ACCESS_KEY_ID: accessKeyId,
        AWS_SECRET_ACCESS_KEY: secretAccessKey,
        AWS_SESSION_TOKEN: sessionToken,
      }
      const { stdout } = await execute(command, [...options, ...args], { env: { ...env, ...keys }, cwd: folder })
      return stdout === '' ? undefined : JSON.parse(stdout)
    }
  const openssl = async (t: ExecutionContext, ...args: ReadonlyArray<string>): Promise<string> =>
    (await execute(toolOf(t, 'openssl'), args, { cwd: folder })).stdout
  const cloudhsmCli = async (...args: ReadonlyArray<string>): Promise<unknown> => {
    const { status, stdout, text } = await instance.cloudhsmCli(undefined, ...args)
    if (status !== 0) throw new Error(`cloudhsm-cli ${args.join(' ')}: ${text}`)
    return JSON.parse(stdout.toString())
  }

  const describe = async (clusterId: string): Promise<Cluster> => {
    const { Clusters } = await sdk.send(new DescribeClustersCommand({ Filters: { clusterIds: [clusterId] } }))
    const [cluster] = Clusters ?? []
    if (cluster === undefined) throw new Error(`${clusterId} is not described`)
    return cluster
  }
  /** Polls until the cluster satisfies the condition. */
  const until = async (clusterId: string, holds: (cluster: Cluster) => boolean): Promise<Cluster> => {
    const end = Date.now() + TIMEOUT_MILLIS
    for (;;) {
      const cluster = await describe(clusterId)
      if (holds(cluster)) return cluster
      if (Date.now() > end) throw new Error(`${clusterId} stays ${cluster.State}`)
      await new Promise((resolve) => void setTimeout(resolve, POLL_MILLIS))
    }
  }

  const welcome = await (await fetch(endpoint)).text()
  return {
    endpoint,
    sdk,
    sdkFor,
    aws,
    openssl,
    cloudhsmCli,
    describe,
    until,
    logLines: () => logLinesOf(instance),
    /** The default subnets, as listed on the endpoint's root page. */
    subnetIds: [...welcome.matchAll(/subnet-[0-9a-f]{17}/g)].map(([subnetId]) => subnetId),
    write: (name: string, text: string): void => writeFileSync(join(folder, name), text),
    read: (name: string): string => readFileSync(join(folder, name), 'utf8'),
  }
}

export type InstanceWithClients = Awaited<ReturnType<typeof startWithClients>>

export type Aws = ReturnType<InstanceWithClients['aws']>

/** The error output of `aws` when the service refuses the call. */
export const refusal = async (aws: Aws, ...args: ReadonlyArray<string>): Promise<string> => {
  try {
    return `accepted: ${JSON.stringify(await aws(...args))}`
  } catch (error) {
    return (error as CommandError).stderr.trim()
  }
}

/** Creates a self-signed CA with this name, as in the User Guide. */
export const makeCa = async (t: ExecutionContext, { openssl }: InstanceWithClients, name: string): Promise<void> => {
  await openssl(t, 'genpkey', '-algorithm', 'RSA', '-pkeyopt', 'rsa_keygen_bits:2048', '-out', `${name}.key`)
  const subject = ['-subj', `/C=US/O=Example/CN=${name}`]
  await openssl(t, 'req', '-new', '-x509', '-days', '3652', '-key', `${name}.key`, '-out', `${name}.crt`, ...subject)
}

/** Signs `<request>.csr`. */
export const signRequest = async (
  t: ExecutionContext,
  { openssl }: InstanceWithClients,
  request: string,
  ca: string,
  name: string,
  days = '3652',
) => {
  const issuer = ['-CA', `${ca}.crt`, '-CAkey', `${ca}.key`, '-CAcreateserial']
  await openssl(t, 'x509', '-req', '-days', days, '-in', `${request}.csr`, ...issuer, '-out', `${name}.crt`)
}
