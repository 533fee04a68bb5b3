import { readdir } from 'node:fs/promises'
import { KMS } from '@aws-sdk/client-kms'
import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { withControl } from '@hsmlab/adapter-node/local'
import { makeKey } from '../support/cluster.ts'
import { type Instance, type PermanentInstance, startInstance } from '../support/instance.ts'
import { liveMemory, withMemoryProbe } from './live-memory.ts'

const RESETS = 1000
/** By then V8 has compiled the code of a reset, and its heap has reached its usual size. */
const WARM_UP_RESETS = 200
const RESETS_PER_SAMPLE = 100
/** Compiled code still grows a little. A leak of 11 KiB for each reset exceeds this limit. */
const LIVE_GROWTH_MIB_MAX = 8
/** The allocator keeps some freed memory, so this limit finds only large leaks of native code. */
const NATIVE_GROWTH_MIB_MAX = 64
/** The copy for the next reset may be in progress. */
const MORE_DESCRIPTORS_MAX = 20
/** The operator's log opens in the background after a reset, and LevelDB then adds a few files. */
const MORE_FILES_MAX = 5

const call = async ({ data }: Instance, method: 'checkpoint' | 'reset'): Promise<void> => {
  const done = await withControl(data, (control) => control.call(method, {}))
  if (E.isLeft(done)) throw new Error(done.left.message)
}

const mebibytes = (bytes: number): number => Number((bytes / 2 ** 20).toFixed(1))

const countFiles = async (data: string): Promise<number> => {
  const entries = await readdir(data, { withFileTypes: true })
  const folders = entries.filter((entry) => entry.isDirectory() && entry.name !== 'reset-checkpoint')
  return (await Promise.all(folders.map(({ name }) => readdir(`${data}/${name}`, { recursive: true })))).flat().length
}

const usageOf = async (instance: PermanentInstance) => {
  const { heapUsed, heapTotal, external, rss } = await liveMemory(instance)
  return {
    liveMib: mebibytes(heapUsed + external),
    nativeMib: mebibytes(rss - heapTotal),
    descriptors: (await readdir(`/proc/${instance.ready.pid}/fd`)).length,
    files: await countFiles(instance.data),
  }
}

test('memory, descriptors and files do not grow over a thousand resets', async (t) => {
  const instance = await startInstance(t, { permanent: true, enter: withMemoryProbe, args: ['--allow-reset'] })
  const credentials = { accessKeyId: '000000000000', secretAccessKey: 'x' }
  const kms = new KMS({ endpoint: instance.ready.endpoint, region: 'us-east-1', credentials })
  t.teardown(() => kms.destroy())
  const useAndReset = async (rounds: number) => {
    for (let round = 0; round < rounds; round += 1) {
      await kms.createKey()
      if (round % 10 === 0) await makeKey(t, instance, 'discarded')
      await call(instance, 'reset')
    }
    const usage = await usageOf(instance)
    t.log(JSON.stringify(usage))
    return usage
  }
  await call(instance, 'checkpoint')
  const warm = await useAndReset(WARM_UP_RESETS)
  for (let done = WARM_UP_RESETS; done < RESETS; done += RESETS_PER_SAMPLE) {
    const now = await useAndReset(RESETS_PER_SAMPLE)
    t.true(now.liveMib <= warm.liveMib + LIVE_GROWTH_MIB_MAX, 'the live objects and buffers have grown')
    t.true(now.nativeMib <= warm.nativeMib + NATIVE_GROWTH_MIB_MAX, 'the memory outside the heap has grown')
    t.true(now.descriptors <= warm.descriptors + MORE_DESCRIPTORS_MAX, 'more descriptors are open')
    t.true(now.files <= warm.files + MORE_FILES_MAX, 'the data folder has more files')
  }
  t.deepEqual((await kms.listKeys()).Keys, [])
})
