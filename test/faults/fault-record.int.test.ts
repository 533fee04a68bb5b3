import { readFile, rm } from 'node:fs/promises'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { ClassicLevel } from 'classic-level'
import { eventsOf } from '../audit/event-ledger.ts'
import { agreement, hsmsOf, makeKey, succeeds } from '../support/cluster.ts'
import { type Home, makeHome, startInstance, up, upOnWarmHost, USER1 } from '../support/instance.ts'
import { until } from '../support/until.ts'

const ZONE = 'us-east-1b'

const linesOf = async (t: ExecutionContext, home: Home) =>
  (await eventsOf(t, home, '--log', 'operator')).map(({ text }) => text)

const untilLine = (t: ExecutionContext, home: Home, start: string) =>
  until(
    () => linesOf(t, home),
    (lines) => lines.some((line) => line.startsWith(start)),
  )

test('events, replay, the log file and the report tell the same history of faults, also after a kill', async (t) => {
  const instance = await startInstance(t, { permanent: true })
  await succeeds(t, instance, 'chaos', 'kill-az', ZONE)
  await untilLine(t, instance, 'outage began')
  await makeKey(t, instance, 'meanwhile')
  await succeeds(t, instance, 'chaos', 'heal')
  await untilLine(t, instance, 'outage ended')
  const { hsmId } = (await hsmsOf(instance))[0]!
  await agreement(instance, 3)
  await succeeds(t, instance, 'chaos', 'tamper', hsmId)
  // The HSM is replaced at once, so its last record can reach the audit sink only through the feed.
  await until(
    () => instance.asked<{ hsmLogs: { hsmId: string; hasLeft?: true; uncollected: number }[] }>('audit', 'verify'),
    ({ hsmLogs }) => hsmLogs.some((log) => log.hsmId === hsmId && log.hasLeft && log.uncollected === 0),
  )
  await succeeds(t, instance, 'chaos', 'feed-down')
  const lines = await linesOf(t, instance)
  const logged = (await instance.hsmlab('logs', '-n', '1000')).text
  for (const line of lines.slice(1)) t.true(logged.includes(line), line)
  await instance.kill()

  const events = await eventsOf(t, instance)
  const history = events.filter(({ log, type }) => log === 'operator' || type === 'KeyGenerated')
  const types = history.slice(1, 6).map(({ type }) => type)
  // A fault is recorded once it has taken effect, and the diagnosis may see that effect first.
  t.deepEqual(types.slice(0, 2).toSorted(), ['FaultInjected', 'OutageBegan'])
  t.deepEqual(types.slice(2), ['KeyGenerated', 'FaultEnded', 'OutageEnded'])
  const during = (await instance.hsmlab('replay', '--at', history[3]!.point)).text
  t.regex(during, /Fault f1: kill-az us-east-1b, injected by a command[^]*Outage since .*hsm-node-us-east-1b is down/)
  t.regex((await instance.hsmlab('replay', '--at', history[5]!.point)).text, /Faults and outages: none/)
  t.regex((await instance.hsmlab('replay', '--at', 'now')).text, /may not have been\s+observed/)
  await succeeds(t, instance, 'audit', 'report', '--out', instance.file('report.html'))
  t.regex(await readFile(instance.file('report.html'), 'utf8'), /this was the injected fault f2, from a command/)

  await upOnWarmHost(t, instance)
  t.deepEqual((await instance.status()).faults, [])
  t.regex(
    (await linesOf(t, instance)).join('\n'),
    /after an unrecorded stop.*\nfault f3: feed-down, ended by this start/,
  )
  t.like(await instance.hsmlab('audit', 'verify'), { status: 0 })
})

test('after the heal of a full disk, its HSMs and logs work at once', async (t) => {
  const instance = await startInstance(t)
  for (const place of [ZONE, 'us-east-1c']) await succeeds(t, instance, 'chaos', 'disk-full', place)
  await instance.cloudhsmCli(USER1, 'key', 'generate-symmetric', 'aes', '--label', 'early', '--key-length-bytes', '32')
  await untilLine(t, instance, 'outage began')
  t.notRegex((await instance.hsmlab('chaos', 'heal')).text, /remains/)
  await makeKey(t, instance, 'afterwards')
})

test('a reset and a saved state return the log to its earlier records', async (t) => {
  const instance = await startInstance(t)
  await succeeds(t, instance, 'chaos', 'feed-down')
  await succeeds(t, instance, 'chaos', 'heal')
  await succeeds(t, instance, 'checkpoint')
  const expected = await linesOf(t, instance)
  // From the second reset on, a fault of an AWS call restarts only the Region.
  for (const fault of [['lose-login'], ['aws', 'kms:Decrypt', '--error', 'DisabledException']]) {
    await succeeds(t, instance, 'chaos', ...fault)
    t.is((await linesOf(t, instance)).length, expected.length + 1)
    await succeeds(t, instance, 'reset', '--to-checkpoint')
    t.deepEqual(await linesOf(t, instance), expected)
  }
  await succeeds(t, instance, 'save', instance.file('state'))
  const copy = await makeHome(t)
  await up(t, copy, '--from', instance.file('state'))
  t.deepEqual((await linesOf(t, copy)).slice(0, -1), expected)
})

test('a log that cannot be opened holds up no start, heal or stop, and a removed one fails the check', async (t) => {
  const home = await makeHome(t)
  await (await upOnWarmHost(t, home)).stop()
  for (const name of ['operator', 'heads/operator']) await rm(join(home.data, name), { recursive: true })
  t.regex((await home.hsmlab('audit', 'verify')).text, /^operator {2}NOT INTACT/m)
  const lock = new ClassicLevel(join(home.data, 'operator/log'))
  await lock.open()
  t.teardown(() => lock.close())
  const running = await upOnWarmHost(t, home)
  await succeeds(t, home, 'chaos', 'kill-az', ZONE)
  await succeeds(t, home, 'chaos', 'heal')
  t.like((await home.status()).logProblems, [{ log: 'operator', kind: 'not-writable' }])
  const listed = await home.hsmlab('events')
  t.true(listed.status !== 0 && listed.text.includes('INCOMPLETE: Events of operator'), listed.text)
  await running.stop()
})
