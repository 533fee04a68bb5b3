import { readFile } from 'node:fs/promises'
import test, { type ExecutionContext } from 'ava'
import { NODE, ownProgram } from '@hsmlab/ports/programs'
import { freePorts } from '../support/free-ports.ts'
import { bin, type Instance, startInstance, type Arguments } from '../support/instance.ts'
import { type CommandResult, run } from '../support/run.ts'
import { hasTools } from '../support/tools.ts'

type Cluster = Readonly<{ servers: ReadonlyArray<object>; cluster_id?: string }>

const { PATH } = process.env

const clusterIn = async (path: string): Promise<Cluster | undefined> =>
  (JSON.parse(await readFile(path, 'utf8')) as Readonly<{ clusters: ReadonlyArray<Readonly<{ cluster: Cluster }>> }>)
    .clusters[0]?.cluster

/** Installs the client, and returns it with an HSM's address. Its programs get only the variables that the test passes. */
const installed = async (t: ExecutionContext, instance: Instance) => {
  t.is((await instance.hsmlab('install-client', '--prefix', instance.file('client'))).status, 0)
  const [cluster] = (await instance.status()).clusters
  return {
    clusterId: cluster?.clusterId,
    address: cluster?.hsms[0]?.eniIp ?? '',
    written: (tool: string) => clusterIn(instance.file(`client/etc/cloudhsm-${tool}.cfg`)),
    program: (name: string, env: NodeJS.ProcessEnv, ...args: Arguments): Promise<CommandResult> =>
      run(ownProgram(instance.file(`client/bin/${name}`)), args, { cwd: instance.folder, env: { PATH, ...env } }),
  }
}

test.serial(
  "configuring an HSM's address points every installed tool to the listener, with the cluster's certificate",
  async (t) => {
    if (!hasTools(t, 'libhsmlab_pkcs11.so')) return
    const [port] = await freePorts(1)
    const instance = await startInstance(t, { args: ['--listen', `127.0.0.1:${port}`] })
    const { clusterId, address, written, program } = await installed(t, instance)
    const expected = {
      cluster_id: clusterId,
      hsm_addresses: [address],
      servers: [{ hostname: '127.0.0.1', port, enable: true }],
    }
    for (const tool of ['cli', 'pkcs11', 'jce', 'dyn', 'openssl-provider']) {
      const configured = await program(`configure-${tool}`, { HSMLAB_DATA: instance.data }, '-a', address)
      t.regex(configured.text, /so the file names 127\.0\.0\.1/)
      t.like(await written(tool), expected)
    }
    // Runs the client only if its file no longer contains the simulated address.
    if (!t.deepEqual((await written('cli'))?.servers, expected.servers)) return
    t.regex((await program('cloudhsm-cli', {}, 'user', 'list')).text, /"username": "user1"/)
  },
)

test.serial(
  "without a listener, configuring an HSM's address falls back to the data folder or prints a hint",
  async (t) => {
    if (!hasTools(t, 'libhsmlab_pkcs11.so')) return
    const instance = await startInstance(t)
    const { clusterId, address, written, program } = await installed(t, instance)
    const here = { HSMLAB_DATA: instance.data }
    t.regex((await program('configure-cli', here, '-a', address)).text, /HSMLAB_DATA=\S+.*--listen ADDRESS/)
    if (!t.deepEqual((await written('cli'))?.servers, [])) return
    const again = await program('cloudhsm-cli', here, 'cluster', 'activate', '--password', 'password1')
    t.deepEqual(JSON.parse(again.stdout.toString()), { error_code: 1, data: 'Cluster has already been activated' })

    t.regex(
      (await program('configure-dyn', {}, '-a', address)).text,
      /programs never dial .* name the address of hsmlab's --listen/,
    )
    const other = await program('configure-cli', here, '-a', address, '--cluster-id', 'cluster-aaaaaaaaaaa')
    t.regex(other.text, /is an HSM of cluster-\w+, not of cluster-aaaaaaaaaaa/)
    t.regex((await instance.configure('configure-cli', '-a', '127.0.0.1')).text, /No HSM has the address 127\.0\.0\.1/)

    await run(NODE, [bin('configure-jce'), '-a', address], { env: here })
    t.like(await clusterIn(instance.file('data/etc/cloudhsm-jce.cfg')), { cluster_id: clusterId })

    const elsewhere = { PATH, HSMLAB_DATA: instance.file('elsewhere'), AWS_ENDPOINT_URL: instance.ready.endpoint }
    t.regex(
      (await run(NODE, [bin('configure-pkcs11'), '-a', address], { env: elsewhere })).text,
      /the host of the AWS endpoint/,
    )
    t.like(await clusterIn(instance.file('elsewhere/etc/cloudhsm-pkcs11.cfg')), {
      servers: [{ hostname: '127.0.0.1' }],
    })
  },
)
