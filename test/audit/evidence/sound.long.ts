import test, { type ExecutionContext } from 'ava'
import { allConnected, join, move } from '../../hosts/folder-hosts.ts'
import { agreement, succeeds } from '../../support/cluster.ts'
import { type Arguments, type Home, type PermanentInstance, startInstance, up } from '../../support/instance.ts'
import { overNats, startNats, startOverNats } from '../../support/nats.ts'
import {
  accusesNothing,
  exportKey,
  generateKeys,
  INTACT,
  isClean,
  readAll,
  type Reading,
  summaryOf,
  VERIFIERS,
} from './readers.ts'
import { clusterApi, QUICK_HISTORIES, SLOW_HISTORIES, ZONE } from './sound-histories.ts'

const staysSound = async (t: ExecutionContext, instance: PermanentInstance): Promise<void> => {
  await accusesNothing(t, instance)
  await instance.stop()
  await accusesNothing(t, instance)
}

const survivesKill = async (
  t: ExecutionContext,
  instance: PermanentInstance,
  args: Arguments,
  hsms: number,
): Promise<void> => {
  await instance.kill()
  await accusesNothing(t, instance)
  const running = await up(t, instance, ...args)
  await agreement(instance, hsms)
  await staysSound(t, { ...instance, ...running })
}

const isAccusation = ({ text }: Reading): boolean => /NOT INTACT|\bdamaged/.test(text)

for (const mode of ['in one process', 'over NATS']) {
  const soundAfter = (
    title: string,
    act: (t: ExecutionContext, instance: PermanentInstance, args: Arguments) => Promise<void>,
    ...options: Arguments
  ): void =>
    test.serial(`${mode}, no reader reports damage after ${title}`, async (t) => {
      const server = mode === 'over NATS' ? await startNats(t) : null
      if (server === undefined) return
      const args = [...(server === null ? [] : overNats(server)), ...options]
      const instance = await startInstance(t, { permanent: true, args })
      await generateKeys(t, instance)
      await act(t, instance, args)
    })

  for (const [title, history] of Object.entries({ ...QUICK_HISTORIES, ...SLOW_HISTORIES })) {
    soundAfter(title, async (t, instance) => {
      await history(t, instance)
      await staysSound(t, instance)
    })
  }

  for (const fault of [['kill-az', ZONE], ['slow-join']]) {
    soundAfter(`a kill while ${fault[0]} delays the creation of an HSM`, async (t, instance, args) => {
      await succeeds(t, instance, 'chaos', ...fault)
      await (await clusterApi(t, instance)).requestHsm()
      t.deepEqual((await readAll(instance)).filter(isAccusation).map(summaryOf), [])
      await survivesKill(t, instance, args, 4)
    })
  }

  const delaySink = async (t: ExecutionContext, home: Home): Promise<void> => {
    await succeeds(t, home, 'chaos', mode === 'over NATS' ? 'kill-service' : 'pause-service', 'audit')
    await exportKey(t, home)
    await (await clusterApi(t, home)).createHsm()
  }

  soundAfter('the audit sink has stopped answering', async (t, instance) => {
    await delaySink(t, instance)
    t.deepEqual((await readAll(instance)).filter(isAccusation).map(summaryOf), [])
  })

  soundAfter('a kill while the audit sink lags', async (t, instance, args) => {
    await delaySink(t, instance)
    await survivesKill(t, instance, args, 4)
  })

  // Checkpoints need all services in one process.
  if (mode === 'over NATS') continue
  soundAfter(
    'a reset',
    async (t, instance) => {
      await succeeds(t, instance, 'checkpoint')
      await QUICK_HISTORIES['a replaced HSM']!(t, instance)
      await accusesNothing(t, instance)
      await succeeds(t, instance, 'reset', '--to-checkpoint')
      await staysSound(t, instance)
    },
    '--allow-reset',
  )
}

const mistakesAboutAbsentLogs = async (home: Home, service: string): Promise<ReadonlyArray<string>> => {
  const isWrong = (reading: Reading): boolean => {
    const { reader, status, text } = reading
    if (isAccusation(reading)) return true
    if (!VERIFIERS.includes(reader)) return service === ZONE && isClean(reading)
    return status === 0 || text.includes(INTACT) || !text.includes('NOT CHECKED')
  }
  return (await readAll(home)).filter(isWrong).map(summaryOf)
}

for (const service of [ZONE, 'controller', 'audit']) {
  test.serial(`the logs of ${service} on a host that is out of reach are NOT CHECKED`, async (t) => {
    const instance = await startOverNats(t)
    if (instance === undefined) return
    await generateKeys(t, instance)
    const host = await move(t, instance, service)
    await agreement(instance, 3)
    await accusesNothing(t, instance)
    await succeeds(t, host, 'down')
    const whileRunning = await mistakesAboutAbsentLogs(instance, service)
    await join(t, host)
    await allConnected(instance)
    await agreement(instance, 3)
    await accusesNothing(t, instance)
    await instance.stop()
    const stopped = await mistakesAboutAbsentLogs(instance, service)
    t.deepEqual({ whileRunning, stopped }, { whileRunning: [], stopped: [] })
  })
}
