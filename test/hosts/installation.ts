import { writeFile } from 'node:fs/promises'
import type { ExecutionContext } from 'ava'
import { createCa, issueServerCertificate } from '@hsmlab/adapter-node'
import type { InstanceStatus } from '@hsmlab/operator-api'
import { NODE } from '@hsmlab/ports/programs'
import { type Host, ownHosts } from '../support/own-hosts.ts'
import { bin, exportsOf, type Arguments } from '../support/instance.ts'
import type { CommandResult } from '../support/run.ts'
import { toolOf } from '../support/tools.ts'
import { until } from '../support/until.ts'

/** A host, with a function that restarts its program. */
export type Machine = Host & Readonly<{ boot: () => Promise<void> }>

const MOVED = ['us-east-1a', 'us-east-1b', 'us-east-1c', 'controller', 'audit', 'region'] as const

export type Installation = Readonly<Record<(typeof MOVED)[number] | 'operator', Machine>> &
  Readonly<{
    nats: ReadonlyArray<Machine>
    proxies: ReadonlyArray<Machine>
    /** Has no data folder: only the variables of `hsmlab env --remote`. */
    auditor: Host
    hsmlab: (...args: Arguments) => Promise<CommandResult>
    status: () => Promise<InstanceStatus>
  }>

const PASSWORD = 'of-the-nats-user'

const natsConfiguration = (own: Host, all: ReadonlyArray<Host>): string => `
server_name: "${own.address.replaceAll('.', '-')}"
http: 8222
ping_interval: "3s"
jetstream { store_dir: "jetstream", sync_interval: always }
tls { cert_file: "server.pem", key_file: "server.pem" }
authorization { user: hsmlab, password: "${PASSWORD}" }
cluster { name: own, port: 6222, routes: [${all.map(({ address }) => `"nats://${address}:6222"`).join(', ')}] }
`

/** Three servers with TLS and a password, as a user may have them. */
const natsCluster = async (t: ExecutionContext, hosts: ReadonlyArray<Host>) => {
  const ca = createCa('the user', Date.now() * 1000)
  const machines = hosts.map((host) => {
    const boot = async (): Promise<void> => {
      host.start(toolOf(t, 'nats-server'), ['--config', 'nats.conf', '--log', 'nats.log'])
    }
    return { ...host, boot }
  })
  for (const machine of machines) {
    const { certificate, privateKey } = issueServerCertificate(ca, [machine.address], Date.now() * 1000)
    await writeFile(machine.file('server.pem'), `${certificate}\n${privateKey}`)
    await writeFile(machine.file('nats.conf'), natsConfiguration(machine, hosts))
    await machine.boot()
  }
  for (const machine of machines) {
    await until(
      () => machine.run(toolOf(t, 'curl'), ['--silent', '--fail', 'http://127.0.0.1:8222/healthz']),
      ({ status }) => status === 0,
    )
  }
  return { machines, ca: ca.certificate }
}

/** Starts `hsmlab up` or `hsmlab join`, and resolves when it reports that it is running. */
const startHsmlab = (host: Host, args: Arguments, env?: NodeJS.ProcessEnv): Promise<void> =>
  new Promise((resolve, reject) => {
    const child = host.start(NODE, [bin('hsmlab'), ...args], env)
    let errors = ''
    child.stderr.on('data', (chunk: Buffer) => (errors += chunk.toString()))
    child.stdout.on('data', () => resolve())
    child.once('close', () => reject(new Error(`hsmlab ${args[0]} on ${host.address}: ${errors}`)))
  })

/** Sets up an instance as described in docs/operate/hosts.md, with each service on its own host. */
export const install = async (t: ExecutionContext): Promise<Installation> => {
  const newHost = await ownHosts(t)
  const nats = await natsCluster(t, [await newHost(), await newHost(), await newHost()])
  const [first, auditor] = [await newHost(), await newHost()]
  await writeFile(first.file('nats-ca.crt'), nats.ca)
  const servers = nats.machines.flatMap(({ address }) => ['--nats', `tls://${address}:4222`])
  const args = ['up', ...servers, '--nats-tlsca', 'nats-ca.crt', '--nats-user', 'hsmlab', '--join-at', first.address]
  const variables = { HSMLAB_NATS_PASSWORD: PASSWORD, HSMLAB_CONSOLE_HOST: '0.0.0.0' }
  const operator = { ...first, boot: () => startHsmlab(first, args, variables) }
  await operator.boot()

  const remote = exportsOf((await first.run(NODE, [bin('hsmlab'), 'env', '--remote', first.address])).text)
  const hsmlab = (...typed: Arguments) => auditor.run(NODE, [bin('hsmlab'), ...typed], { ...remote, HSMLAB_DATA: '' })
  const joined = async (service: string): Promise<Machine> => {
    const host = await newHost()
    await startHsmlab(host, ['join', (await hsmlab('invite', service)).stdout.toString()])
    return { ...host, boot: () => startHsmlab(host, ['join']) }
  }
  const moved = []
  for (const service of MOVED) moved.push([service, await joined(service)] as const)
  return {
    ...(Object.fromEntries(moved) as Record<(typeof MOVED)[number], Machine>),
    operator,
    nats: nats.machines,
    proxies: [await joined('proxy'), await joined('proxy')],
    auditor,
    hsmlab,
    status: async () => JSON.parse((await hsmlab('status', '--json')).stdout.toString()) as InstanceStatus,
  }
}
