import test, { type ExecutionContext } from 'ava'
import { makeKey, succeeds } from '../support/cluster.ts'
import { type Home, startInstance } from '../support/instance.ts'
import { requireTool } from '../support/tools.ts'

const printed = async ({ hsmlab }: Home, line: string): Promise<string> =>
  (await hsmlab(...line.split(' '))).stdout.toString()

/** The different matches in `text`, of which there must be at least one. */
const found = (t: ExecutionContext, text: string, pattern: RegExp): ReadonlyArray<string> => {
  const matches = [...new Set(text.match(pattern))]
  t.not(matches.length, 0, `${pattern} in ${text}`)
  return matches
}

test.serial('chaos and logs accept each service name that status prints', async (t) => {
  const binary = requireTool(t, 'nats-server')
  if (binary === undefined) return
  process.env['HSMLAB_NATS_SERVER'] = binary
  const instance = await startInstance(t, { permanent: true, args: ['--nats', 'local'] })
  const names = found(t, await printed(instance, 'status'), /(?<=^ {2})\S+(?= .* connected$)/gm)
  t.is(names.length, 7)
  for (const name of names) await succeeds(t, instance, 'logs', name)
  for (const name of names) {
    const place = name.replace('hsm-node-', '')
    t.regex(await printed(instance, `chaos kill-service ${name}`), new RegExp(`${place} is down.* heal ${place}\\b`))
    await succeeds(t, instance, 'chaos', 'heal', name)
  }
  t.deepEqual((await instance.status()).faults, [])
  t.regex(await printed(instance, 'events --log operator'), /kill-service audit-sink/)
})

const TIME = /\d{4}-\d\d-\d\d[T ]\d\d:[\d:.]+Z?/g
const POSITION = /hsm-\w{11}:\d+/g
const REFERENCE = /hsm-\w{11}\/\d+/g
const KEY = /0x[\da-f]{16}/g

test.serial('events and replay accept the times, positions, references and keys that commands print', async (t) => {
  const instance = await startInstance(t)
  await makeKey(t, instance, 'orders')
  await succeeds(t, instance, 'backup', 'create')
  for (const [line, points, keys] of [
    ['events --key orders', [TIME, POSITION], [KEY]],
    ['audit key orders', [TIME, REFERENCE], [KEY]],
    ['audit user user1', [TIME, REFERENCE], []],
    ['backup list', [TIME], []],
    ['replay', [POSITION], [KEY]],
  ] as const) {
    const text = await printed(instance, line)
    for (const point of points.flatMap((pattern) => found(t, text, pattern).slice(-1))) {
      await succeeds(t, instance, 'events', '--from', point)
      await succeeds(t, instance, 'replay', '--at', point)
    }
    for (const key of keys.flatMap((pattern) => found(t, text, pattern)))
      t.regex(await printed(instance, `events --key ${key}`), /orders/)
  }
})
