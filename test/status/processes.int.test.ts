import test from 'ava'
import { type Home, PIN, startInstance } from '../support/instance.ts'
import { startOverNats } from '../support/nats.ts'
import { systemPrograms } from '../support/pkcs11.ts'
import { until } from '../support/until.ts'
import { isHealthy } from './oracle.ts'

/** Waits until `hsmlab status` names exactly these outages, and returns its text. */
const statusWith = async ({ hsmlab }: Home, ...outages: ReadonlyArray<string>) => {
  const matches = (text: string) =>
    (text.replaceAll(/\n {2}(?=[a-z])/g, ' ').match(/(?<=^Outage: ).*/gm) ?? []).join() === outages.join()
  return until(async () => (await hsmlab('status')).text, matches)
}

const tooWide = (text: string) => text.split('\n').filter((line) => line.length > 80 && !line.startsWith('data '))

test.serial('status and why name a NATS server that was killed from outside, and blame no HSM', async (t) => {
  const instance = await startOverNats(t)
  const programs = instance && systemPrograms(t, instance)
  if (instance === undefined || programs === undefined) return
  await until(instance.status, (status) => isHealthy(status) && status.diagnosis?.auditLag?.records === 0)
  const healthy = await statusWith(instance)
  t.is(healthy.match(/^ {2}\S+ +ok +\d+ \w+ ago +connected$/gm)?.length, 7, healthy)
  t.regex(healthy, /127\.0\.0\.1:\d+ +ok .* 7 of 7 services/)

  await instance.server.stop()
  t.not((await programs.tool('--login', '--pin', PIN, '--list-objects')).status, 0)
  await until(instance.status, ({ clusters }) => clusters[0]?.hsms.every(({ state }) => state === 'DEGRADED') === true)
  const broken = await statusWith(instance, 'NATS does not answer any service.')
  t.regex(broken, /Use keys through the client proxy +fails/)
  t.notRegex(broken, /HSM does not answer|restore an HSM|\bdown\b/)
  t.deepEqual(tooWide(healthy + broken), [])
  t.regex((await instance.hsmlab('why')).text, /Outage: NATS does not answer any service\./)
})

test.serial('in one process, status names the target of each injected fault and nothing else', async (t) => {
  const instance = await startInstance(t)
  const hsms = (await instance.status()).clusters.flatMap((cluster) => cluster.hsms)
  const hsmId = hsms.find(({ availabilityZone }) => availabilityZone === 'us-east-1a')?.hsmId ?? ''
  for (const [fault, target, outage] of [
    ['kill-az', 'us-east-1a', 'hsm-node-us-east-1a is down: its zone has no power.'],
    ['kill-hsm', hsmId, `${hsmId} in us-east-1a is down.`],
    ['pause-hsm', hsmId, `${hsmId} in us-east-1a does not answer. It is paused or cut off.`],
    ['pause-service', 'proxy', 'client-proxy is paused.'],
    ['cut', 'controller', 'controller is cut off from the other services: probes got no answer within a second.'],
  ] as const) {
    await instance.hsmlab('chaos', fault, target)
    const text = await statusWith(instance, outage)
    t.deepEqual(tooWide(text), [])
    t.is((await instance.hsmlab('chaos', 'heal', /hsmlab chaos heal (\S+)/.exec(text)?.[1] ?? 'no hint')).status, 0)
    t.regex(await statusWith(instance), /^All services run in one process\.$/m)
  }
})
