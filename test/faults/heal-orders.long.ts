/**
 * Breaks an instance over NATS in random ways, and heals it in a random order. The oracle is independent of hsmlab's own view: the process
 * list, and a client that generates a key.
 */

import { readFile } from 'node:fs/promises'
import test from 'ava'
import type { ActiveFault } from '@hsmlab/operator-api'
import { agreement, hsmsOf, succeeds } from '../support/cluster.ts'
import { startInstance, USER1 } from '../support/instance.ts'
import { childrenOf, servicesOf } from '../support/processes.ts'
import { randomInt } from '../support/seeded.ts'
import { requireTool } from '../support/tools.ts'
import { until } from '../support/until.ts'

const ROUNDS = 8
const ZONES = ['us-east-1a', 'us-east-1b', 'us-east-1c']
const SERVICES = ['controller', 'proxy', 'audit', 'region']

const pick = <A>(all: ReadonlyArray<A>): A => all[randomInt(all.length)] as A
const shuffled = <A>(all: ReadonlyArray<A>): ReadonlyArray<A> =>
  all
    .map((each) => [randomInt(1000), each] as const)
    .toSorted(([a], [b]) => a - b)
    .map(([, each]) => each)

const isActive = async (pid: number | undefined): Promise<boolean> =>
  /\) [RSD] /.test(await readFile(`/proc/${pid}/stat`, 'utf8').catch(() => ''))

test.serial('every service returns, whatever the order of faults and heals', async (t) => {
  const binary = requireTool(t, 'nats-server')
  if (binary === undefined) return
  process.env['HSMLAB_NATS_SERVER'] = binary
  const instance = await startInstance(t, { permanent: true, args: ['--nats', 'local'] })
  const { hsmlab, asked, ready, cloudhsmCli } = instance
  const names = [...(await servicesOf(ready.pid)).keys()].toSorted()
  const activeFaults = async () => (await asked<{ active: ReadonlyArray<ActiveFault> }>('chaos', 'list')).active

  const crash = async (name: string): Promise<void> => {
    const pid = (await servicesOf(ready.pid)).get(name)
    if (pid !== undefined) process.kill(pid, 'SIGKILL')
  }

  for (let round = 0; round < ROUNDS; round += 1) {
    const hsms = await hsmsOf(instance)
    const verb = (): string => pick(['kill', 'kill', 'pause', 'restart'])
    const other = (): string =>
      pick([
        `${verb()}-az ${pick(ZONES)}`,
        `${verb()}-az ${pick(ZONES)}`,
        `${verb()}-service ${pick(SERVICES)}`,
        `${verb()}-hsm ${pick(hsms).hsmId}`,
        `crash ${pick(names)}`,
      ])
    const needed = `${pick(['kill', 'pause'])}-service ${pick(['nats', 'nats', 'controller'])}`
    const steps: string[] = []
    for (const fault of shuffled([needed, other(), other(), other()])) {
      const expires = /^(kill|pause)/.test(fault) && randomInt(5) === 0 ? ' --for 2s' : ''
      const { status, text } = fault.startsWith('crash')
        ? await crash(fault.slice('crash '.length)).then(() => ({ status: 0, text: '' }))
        : await hsmlab('chaos', ...`${fault}${expires}`.split(' '))
      steps.push(`${fault}${expires}${status === 0 ? '' : ' (refused)'}`)
      // An HSM cannot be switched while its zone is away.
      if (status !== 0) t.regex(text, /switched off|does not answer|has not started/, steps.join('; '))
    }

    const heals = randomInt(4) === 0 ? [] : shuffled(await activeFaults())
    for (const what of [...heals.map(({ id }) => id), '--all']) {
      steps.push(`heal ${heals.find(({ id }) => id === what)?.text ?? what}`)
      const { status, text } = await hsmlab('chaos', 'heal', what)
      // The fault may have expired.
      if (!text.includes('No fault affects')) t.is(status, 0, `${steps.join('; ')}: ${text}`)
      const processes = await servicesOf(ready.pid)
      for (const { hsmId, availabilityZone } of hsms) {
        if (new RegExp(`^Back: .*${hsmId}`, 'm').test(text))
          t.true(await isActive(processes.get(`hsm-node ${availabilityZone}`)), steps.join('; '))
      }
    }
    t.log(steps.join('; '))

    // A service that has crashed by itself is not the target of a heal.
    if (steps.some((step) => step.startsWith('crash')))
      await until(
        () => servicesOf(ready.pid),
        ({ size }) => size === names.length,
      )
    t.deepEqual([...(await servicesOf(ready.pid)).keys()].toSorted(), names)
    for (const [pid, command] of await childrenOf(ready.pid))
      if (/--store_dir|main\.js/.test(command)) t.true(await isActive(pid), command)
    const generate = `key generate-symmetric aes --label round-${round} --key-length-bytes 32`.split(' ')
    await until(
      () => cloudhsmCli(USER1, ...generate),
      ({ status }) => status === 0,
    )
    await agreement(instance, 3)
  }
  await succeeds(t, instance, 'down')
})
