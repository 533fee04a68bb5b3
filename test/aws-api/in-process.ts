import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { CloudHSMV2Client, type Cluster, DescribeClustersCommand } from '@aws-sdk/client-cloudhsm-v2'
import { execute, NODE, type Program } from '@hsmlab/ports/programs'
import { type EmbeddedOptions, startEmbedded } from '@hsmlab/product'
import { memoryLogger } from '@hsmlab/ports/memory'
import type { ExecutionContext } from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { root } from '../support/repository.ts'
import { toolOf } from '../support/tools.ts'

process.env['AWS_SDK_JS_NODE_VERSION_SUPPORT_WARNING_DISABLED'] = 'true'

export const REGION = 'us-east-1'
const CREDENTIALS: Credentials = { accessKeyId: '000000000000', secretAccessKey: 'hsmlab' }
const POLL_MILLIS = 20
const TIMEOUT_MILLIS = 60_000

/** The error output of a failed command. */
export type Failed = Readonly<{ stderr: string }>

export type Credentials = Readonly<{ accessKeyId: string; secretAccessKey: string; sessionToken?: string }>

/** An empty hsmlab instance in the test's process, with its clients: `aws`, `openssl`, `cloudhsm-cli`, and the AWS SDK. */
export const startInProcess = async (options: Partial<Pick<EmbeddedOptions, 'iam' | 'empty'>> = {}) => {
  const folder = mkdtempSync(join(tmpdir(), 'hsmlab-aws-api-'))
  const dataDirectory = join(folder, 'data')
  const logger = memoryLogger()
  const started = await startEmbedded({ dataDirectory, port: 0, empty: true, logger, version: 'test', ...options })
  if (E.isLeft(started)) throw new Error(`hsmlab did not start: ${started.left._tag}`)
  const { instance: file, stop } = started.right
  const env = {
    ...process.env,
    AWS_ACCESS_KEY_ID: CREDENTIALS.accessKeyId,
    AWS_SECRET_ACCESS_KEY: CREDENTIALS.secretAccessKey,
    AWS_DEFAULT_REGION: REGION,
    HSMLAB_DATA: dataDirectory,
  }
  const sdkFor = (accessKeyId: string, region: string): CloudHSMV2Client =>
    new CloudHSMV2Client({ endpoint: file.endpoint, region, credentials: { ...CREDENTIALS, accessKeyId } })
  const sdk = sdkFor(CREDENTIALS.accessKeyId, REGION)

  const aws =
    (
      command: Program,
      service = 'cloudhsmv2',
      { accessKeyId, secretAccessKey, sessionToken = '' }: Credentials = CREDENTIALS,
    ) =>
    async (...args: ReadonlyArray<string>): Promise<unknown> => {
      const options = ['--endpoint-url', file.endpoint, '--output', 'json', service]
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
    const { stdout } = await execute(NODE, [join(root, 'packages/cli/bin/cloudhsm-cli.mjs'), ...args], { env })
    return JSON.parse(stdout)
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

  const welcome = await (await fetch(file.endpoint)).text()
  return {
    endpoint: file.endpoint,
    sdk,
    sdkFor,
    aws,
    openssl,
    cloudhsmCli,
    describe,
    until,
    logger,
    /** The default subnets, as listed on the endpoint's root page. */
    subnetIds: [...welcome.matchAll(/subnet-[0-9a-f]{17}/g)].map(([subnetId]) => subnetId),
    write: (name: string, text: string): void => writeFileSync(join(folder, name), text),
    read: (name: string): string => readFileSync(join(folder, name), 'utf8'),
    close: async (): Promise<void> => {
      sdk.destroy()
      await stop()
      rmSync(folder, { recursive: true, force: true })
    },
  }
}

export type InProcessInstance = Awaited<ReturnType<typeof startInProcess>>

export type Aws = ReturnType<InProcessInstance['aws']>

/** The error output of `aws` when the service refuses the call. */
export const refusal = async (aws: Aws, ...args: ReadonlyArray<string>): Promise<string> => {
  try {
    return `accepted: ${JSON.stringify(await aws(...args))}`
  } catch (error) {
    return (error as Failed).stderr.trim()
  }
}

/** Creates a self-signed CA with this name, as in the User Guide. */
export const makeCa = async (t: ExecutionContext, { openssl }: InProcessInstance, name: string): Promise<void> => {
  await openssl(t, 'genpkey', '-algorithm', 'RSA', '-pkeyopt', 'rsa_keygen_bits:2048', '-out', `${name}.key`)
  const subject = ['-subj', `/C=US/O=Example/CN=${name}`]
  await openssl(t, 'req', '-new', '-x509', '-days', '3652', '-key', `${name}.key`, '-out', `${name}.crt`, ...subject)
}

/** Signs `<request>.csr`. */
export const signRequest = async (
  t: ExecutionContext,
  { openssl }: InProcessInstance,
  request: string,
  ca: string,
  name: string,
  days = '3652',
) => {
  const issuer = ['-CA', `${ca}.crt`, '-CAkey', `${ca}.key`, '-CAcreateserial']
  await openssl(t, 'x509', '-req', '-days', days, '-in', `${request}.csr`, ...issuer, '-out', `${name}.crt`)
}
