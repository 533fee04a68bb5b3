import { readdirSync } from 'node:fs'
import { writeFile } from 'node:fs/promises'
import test, { type ExecutionContext } from 'ava'
import { NODE } from '@hsmlab/ports/programs'
import { moreSignatures } from '../support/cluster.ts'
import { finding } from '../support/findings.ts'
import type { Host } from '../support/own-hosts.ts'
import { bin, dataOf, PIN, type Arguments } from '../support/instance.ts'
import { wireSigners } from '../support/signers.ts'
import { hasTools, optionalTool, toolOf } from '../support/tools.ts'
import { until } from '../support/until.ts'
import { install, type Installation, type Machine } from './installation.ts'

const pkcs11Tool = (t: ExecutionContext, host: Host, ...args: Arguments) =>
  host.run(toolOf(t, 'pkcs11-tool'), ['--module', toolOf(t, 'libhsmlab_pkcs11.so'), '--login', '--pin', PIN, ...args])

/** Runs `pkcs11-tool` on each proxy's host to generate keys in a loop. `made` has the labels of the acknowledged keys. */
const keyMakers = (t: ExecutionContext, proxies: ReadonlyArray<Host>) => {
  const made: string[] = []
  let isStopping = false
  const loops = proxies.map(async (host) => {
    for (let count = 0; !isStopping; count += 1) {
      const label = `${host.address}/${count}`
      const result = await pkcs11Tool(
        t,
        host,
        '--keygen',
        '--sensitive',
        '--key-type',
        'AES:32',
        '--label',
        label,
        '--private',
      )
      if (result.status === 0) made.push(label)
      // An HSM has room for some thousand keys.
      await new Promise((resolve) => setTimeout(resolve, 300))
    }
  })
  const stop = async (): Promise<void> => {
    isStopping = true
    await Promise.all(loops)
  }
  t.teardown(stop)
  const more = async (): Promise<void> => {
    const wanted = made.length + 4
    await until(
      async () => made.length,
      (count) => count >= wanted,
    )
  }
  return { made, more, stop }
}

const silentIn = async ({ status }: Installation): Promise<ReadonlyArray<string>> =>
  ((await status()).services ?? []).flatMap(({ title, isConnected }) => (isConnected ? [] : [title]))

const untilSilent = (instance: Installation, ...titles: Arguments) =>
  until(
    () => silentIn(instance),
    (silent) => silent.join() === titles.join(),
  )

/** Waits until all services respond, and three HSMs have the same keys. */
const untilWhole = (instance: Installation) =>
  until(instance.status, ({ services = [], clusters }) => {
    const hsms = clusters?.[0]?.hsms ?? []
    const isSame = hsms.every(
      ({ digest, state }) => state === 'ACTIVE' && digest !== undefined && digest === hsms[0]?.digest,
    )
    return services.every(({ isConnected }) => isConnected) && hsms.length === 3 && isSame
  })

const aws = (t: ExecutionContext, { auditor, region }: Installation, ...args: Arguments) =>
  auditor.run(toolOf(t, 'aws'), ['--endpoint-url', `http://${region.address}:4580`, '--output', 'text', ...args], {
    AWS_DEFAULT_REGION: 'us-east-1',
    AWS_ACCESS_KEY_ID: '000000000000',
    AWS_SECRET_ACCESS_KEY: 'hsmlab',
    AWS_MAX_ATTEMPTS: '1',
    AWS_EC2_METADATA_DISABLED: 'true',
  })

const ENCRYPT = ['kms', 'generate-data-key', '--key-id', 'alias/hsmlab', '--key-spec', 'AES_256']

const succeeds = async (t: ExecutionContext, ran: ReturnType<Host['run']>): Promise<string> => {
  const { status, text } = await ran
  t.is(status, 0, text)
  return text
}

const untilItSucceeds = (ask: () => ReturnType<Host['run']>) => until(ask, ({ status }) => status === 0)

const each = (machines: ReadonlyArray<Machine | undefined>, what: 'cut' | 'heal' | 'kill' | 'boot') =>
  Promise.all(machines.map(async (machine) => machine?.[what]()))

test('with each service on a host of its own, hosts are cut off and killed under load, and no key or record is lost', async (t) => {
  t.timeout(1_200_000)
  if (optionalTool(t, 'root') === undefined) return
  const tools = ['ip', 'nft', 'unshare', 'nsenter', 'curl', 'nats-server', 'aws', 'pkcs11-tool'] as const
  if (!hasTools(t, ...tools, 'libhsmlab_pkcs11.so')) return
  const instance = await install(t)
  const { nats, proxies, hsmlab } = instance
  const [near, far] = proxies as [Machine, Machine]
  await untilWhole(instance)
  const logsOn = (host: Host) =>
    readdirSync(host.file('data')).filter((name) => /^(hsm|controller|audit|kms|keys)$/.test(name))
  t.deepEqual([instance.controller, instance.audit, instance.region, instance['us-east-1a'], near].map(logsOn), [
    ['controller'],
    ['audit'],
    ['kms'],
    ['hsm'],
    [],
  ])
  t.deepEqual(readdirSync(instance.operator.file('data/hsm')), [])

  const signers = await wireSigners(t, { ready: { pkcs11Socket: near.file('data/pkcs11.sock') } }, 1)
  t.teardown(async () => void (await Promise.all(signers.map((signer) => signer.stop()))))
  const keys = keyMakers(t, proxies)
  const goesOn = async (): Promise<void> => {
    await moreSignatures(signers, 3)
    await keys.more()
  }
  await goesOn()

  await each([instance['us-east-1b'], nats[1]], 'cut')
  await untilSilent(instance, 'hsm-node-us-east-1b')
  await goesOn()
  t.not((await hsmlab('replay', '--verify')).status, 0, 'nothing is verified without the zone')
  await each([instance['us-east-1b'], nats[1]], 'heal')
  await untilWhole(instance)
  t.deepEqual(signers[0]?.failures(), [], 'a zone was cut off')
  finding(
    t,
    `hosts: the longest signature while a zone was cut off: ${Math.round(signers[0]?.longestMillis() ?? 0)} ms`,
  )

  await each([instance['us-east-1a'], nats[0]], 'kill')
  await goesOn()
  await untilItSucceeds(() => aws(t, instance, 'cloudhsmv2', 'describe-clusters'))
  await each([nats[0], instance['us-east-1a']], 'boot')
  await untilWhole(instance)

  await untilItSucceeds(() => aws(t, instance, ...ENCRYPT))
  await instance.controller.cut()
  await succeeds(t, aws(t, instance, ...ENCRYPT))
  t.regex((await aws(t, instance, 'cloudhsmv2', 'describe-clusters')).text, /The controller does not answer/)
  await goesOn()
  await instance.controller.heal()
  await untilItSucceeds(() => aws(t, instance, 'cloudhsmv2', 'describe-clusters'))

  await succeeds(t, hsmlab('chaos', 'latency', 'us-east-1c', '--millis', '20'))
  await each(nats, 'cut')
  t.deepEqual(await silentIn(instance), [], 'the operator needs no NATS')
  await succeeds(t, hsmlab('chaos', 'heal'))
  await each(nats, 'heal')
  await goesOn()

  const others = [instance.operator, instance.controller, instance.audit, instance.region]
  await each(others, 'kill')
  await goesOn()
  await far.kill()
  // These services start without the operator.
  await each([...others.slice(1), far], 'boot')
  await untilItSucceeds(() => aws(t, instance, ...ENCRYPT))
  await instance.operator.boot()
  await goesOn()
  await keys.stop()
  await Promise.all(signers.map((signer) => signer.stop()))
  await untilWhole(instance)

  const list = [bin('cloudhsm-cli'), 'key', 'list', '--max-items', '5000']
  const listed = await far.run(NODE, list, { CLOUDHSM_ROLE: 'crypto-user', CLOUDHSM_PIN: PIN })
  const found = dataOf<{ matched_keys: Array<{ attributes: { label: string } }> }>(listed).matched_keys
  const labels = new Set(found.map(({ attributes }) => attributes.label))
  t.deepEqual(
    keys.made.filter((label) => !labels.has(label)),
    [],
  )
  finding(t, `hosts: ${keys.made.length} keys were acknowledged, and none is lost; ${signers[0]?.count()} signatures`)

  await succeeds(
    t,
    pkcs11Tool(t, far, '--keypairgen', '--private', '--key-type', 'EC:prime256v1', '--label', 'far', '--id', '0f'),
  )
  await writeFile(far.file('digest'), Buffer.alloc(32))
  await succeeds(
    t,
    pkcs11Tool(
      t,
      far,
      '--sign',
      '--mechanism',
      'ECDSA',
      '--id',
      '0f',
      '--input-file',
      'digest',
      '--output-file',
      'signature',
    ),
  )
  t.regex(await succeeds(t, hsmlab('audit', 'key', 'far')), /key-uses-3\/\d+/)
  t.regex(await succeeds(t, hsmlab('replay', '--verify')), /Replay and live state are the same/)
  const verified = await untilItSucceeds(() => hsmlab('audit', 'verify'))
  t.is(verified.text.match(/^hsm-.*complete and unaltered$/gm)?.length, 3)
  const groups = await succeeds(t, aws(t, instance, 'logs', 'describe-log-groups'))
  t.regex(groups, /\/aws\/cloudhsm\/cluster-/)
})
