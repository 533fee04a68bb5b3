import { once } from 'node:events'
import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { ExecutionContext } from 'ava'
import { randomInt } from './seeded.ts'
import { agreement, succeeds } from './cluster.ts'
import type { LoopDisk } from './loop-disk.ts'
import { until } from './until.ts'
import { dataOf, type Home, up, USER1 } from './instance.ts'

type KeyList = Readonly<{ matched_keys: ReadonlyArray<Readonly<{ attributes: Readonly<{ label: string }> }>> }>

/** Number of clients that create keys concurrently. */
const CLIENTS = 2
/** The longest delay between an acknowledgement and the power cut, so that the cut hits the next key in flight. */
const LATER_MILLIS_MAX = 400

const labelsOf = async (home: Home): Promise<ReadonlySet<string>> => {
  const listed = await until(
    () => home.cloudhsmCli(USER1, 'key', 'list', '--max-items', '10000'),
    ({ status }) => status === 0,
  )
  return new Set(dataOf<KeyList>(listed).matched_keys.map(({ attributes }) => attributes.label))
}

/** Creates keys in a loop until the instance stops, and records the labels of the acknowledged keys. */
const makeKeys = async (home: Home, name: string, acknowledged: string[], isOver: () => boolean): Promise<void> => {
  for (let i = 0; !isOver(); i += 1) {
    const label = `${name}-${i}`
    const args = ['key', 'generate-symmetric', 'aes', '--label', label, '--key-length-bytes', '32']
    const { status } = await home.cloudhsmCli(USER1, ...args)
    if (status === 0) acknowledged.push(label)
  }
}

/** Totals over all power cuts. */
export type PowerCuts = Readonly<{ cuts: number; acknowledged: number }>

/**
 * Cuts the power of an instance's disk `cuts` times while clients create keys, each time after at least `keys` more acknowledgements. After
 * each cut, checks that no acknowledged key is lost and that every log replays.
 */
export const cutPowerAgainAndAgain = async (
  t: ExecutionContext,
  home: Home,
  disk: LoopDisk,
  { cuts, keys }: Readonly<{ cuts: number; keys: number }>,
): Promise<PowerCuts> => {
  const acknowledged: string[] = []
  for (let cut = 1; cut <= cuts; cut += 1) {
    const instance = await up(t, home)
    const wanted = acknowledged.length + keys
    let isOver = false
    const clients = Array.from({ length: CLIENTS }, (_, client) =>
      makeKeys(home, `cut-${cut}-${client}`, acknowledged, () => isOver),
    )
    await until(
      () => Promise.resolve(acknowledged.length),
      (count) => count >= wanted,
    )
    await new Promise((resolve) => setTimeout(resolve, randomInt(LATER_MILLIS_MAX)))
    await instance.kill()
    isOver = true
    // Checks that the cut really discards unsynced data.
    const unsynced = join(disk.path, 'unsynced')
    await writeFile(unsynced, 'gone')
    await disk.cutPower(Promise.all(clients))
    t.not(await readFile(unsynced, 'utf8').catch(() => ''), 'gone')

    const again = await up(t, home)
    await agreement(home, 3)
    const labels = await labelsOf(home)
    t.deepEqual(
      acknowledged.filter((label) => !labels.has(label)),
      [],
      `acknowledged before cut ${cut}, and lost`,
    )
    await succeeds(t, home, 'replay', '--verify')
    const exited = once(again.process, 'exit')
    await home.hsmlab('down')
    await exited
  }
  return { cuts, acknowledged: acknowledged.length }
}
