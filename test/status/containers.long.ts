import { writeFile } from 'node:fs/promises'
import { setTimeout as after } from 'node:timers/promises'
import test from 'ava'
import { container, PROJECT, startComposition, ZONES } from '../support/compose/composition.ts'
import { PIN } from '../support/instance.ts'
import { run } from '../support/run.ts'
import { randomInt } from '../support/seeded.ts'
import { hasTools, toolOf } from '../support/tools.ts'
import { until } from '../support/until.ts'
import {
  awsCalls,
  type Break,
  type Calls,
  componentsOf,
  contradictions,
  falseBlame,
  HARMS,
  isHealthy,
  NATS_SERVERS,
  titleOf,
  tryCalls,
} from './oracle.ts'

const REGIONAL = ['controller', 'audit-sink', 'region', 'client-proxy']
const CONTAINERS = [...ZONES.map((zone) => `hsm-node-${zone}`), ...REGIONAL, ...NATS_SERVERS]
/** The controller and the audit sink connect to the first NATS server. */
const KINDS = ['hsm-node-us-east-1b', ...REGIONAL, 'nats-us-east-1a', 'nats']
const CALL_MILLIS = 15_000
const NETWORK = `${PROJECT}_region`

/** The arguments of docker that cause a fault, and those that end it. */
const commandsOf = (harm: Break['harm'], name: string): ReadonlyArray<ReadonlyArray<string>> => {
  if (harm === 'kill') return [['kill'], ['start']]
  return harm === 'pause'
    ? [['pause'], ['unpause']]
    : [
        ['network', 'disconnect', NETWORK],
        ['network', 'connect', '--alias', name, NETWORK],
      ]
}

test('status finds each container that Docker kills, pauses or disconnects, and agrees with real calls', async (t) => {
  const composition = await startComposition(t)
  if (composition === undefined || !hasTools(t, 'pkcs11-tool')) return
  const { docker, env, file, status, hsmlab } = composition
  const pkcs11 = async (...args: ReadonlyArray<string>) => {
    const login = ['--module', env['HSMLAB_PKCS11_MODULE'] ?? '', '--login', '--pin', PIN]
    const result = await run(toolOf(t, 'pkcs11-tool'), [...login, ...args], { env, millisMax: CALL_MILLIS })
    if (result.status !== 0) throw new Error(result.text)
  }
  const generate = (id: string) => pkcs11('--keypairgen', '--private', '--key-type', 'EC:prime256v1', '--id', id)
  await generate('01')
  await writeFile(file('digest'), new Uint8Array(32))
  let keys = 0x1000
  const calls: Calls = {
    useHsmKeys: () => pkcs11('--sign', '--mechanism', 'ECDSA', '--id', '01', '--input-file', file('digest')),
    createHsmKeys: () => generate((keys += 1).toString(16)),
    ...(await awsCalls(composition.ready.endpoint)),
  }
  const callAll = () => tryCalls(calls, after(CALL_MILLIS, undefined, { ref: false }))

  const wrong: string[] = []
  const note = (fault: Break, texts: ReadonlyArray<string>) =>
    wrong.push(...texts.map((text) => `${titleOf([fault])}: ${text}`))
  const during = async (fault: Break, check: () => Promise<unknown>) => {
    const apply = (step: number) =>
      Promise.all(
        componentsOf(fault).map((name) => docker(...(commandsOf(fault.harm, name)[step] ?? []), container(name))),
      )
    await apply(0)
    await check()
    await apply(1)
    await until(status, isHealthy)
    await until(callAll, (results) => Object.values(results).every(Boolean))
  }

  await until(status, isHealthy)
  for (const fault of KINDS.flatMap((target) => HARMS.map((harm) => ({ harm, target })))) {
    await during(fault, async () => {
      const start = performance.now()
      note(fault, falseBlame([fault], await until(status, ({ diagnosis }) => diagnosis?.causes[0] !== undefined)))
      const found = performance.now()
      const { text } = await hsmlab('status')
      t.log(
        `${titleOf([fault])}: found in ${Math.round(found - start)} ms, status in ${Math.round(performance.now() - found)} ms\n${text}`,
      )
      note(
        fault,
        text.split('\n').filter((line) => line.length > 80 && !line.includes('docker compose')),
      )
      // Services that fail over to another NATS server change the verdicts meanwhile.
      const [, results, seen] = await until(
        async () => [await status(), await callAll(), await status()] as const,
        ([before, , later]) =>
          JSON.stringify(before.diagnosis?.capabilities) === JSON.stringify(later.diagnosis?.capabilities),
      )
      note(fault, contradictions([fault], seen, results))
    })
  }

  for (const [name, network, summary] of [
    ['client-proxy', 'programs', 'client-proxy has lost a network'],
    ['controller', 'control', 'controller does not answer the operator'],
    ['operator', 'control', 'the operator reaches no service'],
  ] as const) {
    const where = [`${PROJECT}_${network}`, container(name)]
    await docker('network', 'disconnect', ...where)
    const { diagnosis } = await until(status, (seen) => !isHealthy(seen))
    t.deepEqual(
      diagnosis?.causes.map((cause) => cause.summary),
      [summary],
    )
    await docker('network', 'connect', '--alias', name, '--alias', `${name}.${network}`, ...where)
    await until(status, isHealthy)
  }

  await docker('kill', container('operator'))
  t.regex((await hsmlab('status')).text, /operator/)
  t.true(Object.values(await callAll()).every(Boolean), 'programs work without the operator')
  await docker('start', container('operator'))
  await until(status, isHealthy)

  for (let round = 0; round < 10; round += 1) {
    const fault = {
      harm: HARMS[randomInt(HARMS.length)] ?? 'kill',
      target: CONTAINERS[randomInt(CONTAINERS.length)] ?? '',
    }
    await during(fault, async () => {
      const { text } = await until(
        () => docker('exec', container('operator'), 'hsmlab', 'status'),
        (result) => result.text.includes('Outage:'),
      )
      const named = [...text.matchAll(/^Outage: (?:The NATS server )?(\S+)/gm)].map(([, name]) => name).join()
      t.log(`random: ${titleOf([fault])}; status names ${named}`)
      if (named !== fault.target) note(fault, [text])
    })
  }
  t.deepEqual(wrong, [])
})
