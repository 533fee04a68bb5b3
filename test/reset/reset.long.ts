import { readdir, readFile } from 'node:fs/promises'
import { KMS } from '@aws-sdk/client-kms'
import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { withControl } from '@hsmlab/adapter-node/local'
import { makeKey } from '../support/cluster.ts'
import { type Instance, startInstance } from '../support/instance.ts'

process.env['AWS_SDK_JS_NODE_VERSION_SUPPORT_WARNING_DISABLED'] = 'true'

const RESETS = 1000
/** By then V8 has compiled the code of a reset, and its heap has reached its usual size. */
const WARM_UP_RESETS = 200
/** The heap varies with the garbage collector. One leaked set of services for each reset would take far more. */
const GROWTH_MIB_MAX = 64
/** The copy for the next reset may be in progress. */
const MORE_DESCRIPTORS_MAX = 20

const call = async ({ data }: Instance, method: 'checkpoint' | 'reset'): Promise<void> => {
  const done = await withControl(data, (control) => control.call(method, {}))
  if (E.isLeft(done)) throw new Error(done.left.message)
}

const usageOf = async ({ ready: { pid }, data }: Instance) => ({
  mebibytes: Math.round(Number(/VmRSS:\s+(\d+)/.exec(await readFile(`/proc/${pid}/status`, 'utf8'))?.[1]) / 1024),
  descriptors: (await readdir(`/proc/${pid}/fd`)).length,
  files: (
    await Promise.all(
      (await readdir(data, { withFileTypes: true }))
        .filter((entry) => entry.isDirectory() && entry.name !== 'reset-checkpoint')
        .map(({ name }) => readdir(`${data}/${name}`, { recursive: true })),
    )
  ).flat().length,
})

test('memory, descriptors and files do not grow over a thousand resets', async (t) => {
  const instance = await startInstance(t, { permanent: true, args: ['--allow-reset'] })
  const credentials = { accessKeyId: '000000000000', secretAccessKey: 'x' }
  const kms = new KMS({ endpoint: instance.ready.endpoint, region: 'us-east-1', credentials })
  t.teardown(() => kms.destroy())
  const useAndReset = async (rounds: number) => {
    for (let round = 0; round < rounds; round += 1) {
      await kms.createKey()
      if (round % 10 === 0) await makeKey(t, instance, 'discarded')
      await call(instance, 'reset')
    }
    return usageOf(instance)
  }
  await call(instance, 'checkpoint')
  const warm = await useAndReset(WARM_UP_RESETS)
  const last = await useAndReset(RESETS - WARM_UP_RESETS)
  t.log({ warm, last })
  t.true(last.mebibytes <= warm.mebibytes + GROWTH_MIB_MAX)
  t.true(last.descriptors <= warm.descriptors + MORE_DESCRIPTORS_MAX)
  t.is(last.files, warm.files)
  t.deepEqual((await kms.listKeys()).Keys, [])
})
