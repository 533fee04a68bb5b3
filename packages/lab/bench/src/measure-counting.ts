import { levelLogStorage } from '@hsmlab/adapter-leveldb'
import { opensslPrimitives, systemClock } from '@hsmlab/adapter-node'
import { openKeyUses } from '@hsmlab/client-proxy/key-uses'
import type { CountingCost } from './figures.ts'
import { quiet } from './measure-publish.ts'

const USES = 2_000_000
const WRITES = 200
const KEYS = 100
const FIRST_HANDLE = 2 ** 46

const microsEach = async (times: number, work: () => Promise<void>): Promise<number> => {
  const before = process.cpuUsage()
  await work()
  const { user, system } = process.cpuUsage(before)
  return (user + system) / times
}

/** Measures the counting of key uses in isolation, because its cost is too small to show in a signature rate. */
export const measureCounting = async (folder: string): Promise<CountingCost> => {
  const env = { primitives: opensslPrimitives(), clock: systemClock, logger: quiet }
  const uses = await openKeyUses({ ...env, ...levelLogStorage(folder), create: true }, new Uint8Array(32))
  const count = uses.counter.of({ clusterId: 'cluster-aaaaaaaaaaa', user: 'user1', program: 'signer' })
  const useMicros = await microsEach(USES, async () => {
    for (let use = 0; use < USES; use += 1) count('sign', FIRST_HANDLE + (use % KEYS), undefined)
  })
  const writeMicros = await microsEach(WRITES, async () => {
    for (let write = 0; write < WRITES; write += 1) {
      count('sign', FIRST_HANDLE, undefined)
      await uses.flush()
    }
  })
  await uses.close()
  return { useMicros, writeMicros }
}
