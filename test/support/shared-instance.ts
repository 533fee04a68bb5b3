import type { TestFn } from 'ava'
import {
  type Instance,
  type InstanceOptions,
  type Owner,
  type PermanentInstance,
  type PermanentOptions,
  startInstance,
} from './instance.ts'

type FileTests = Pick<TestFn, 'after'>

/** Owns the resources that the tests of a file share, and tears them down after the last test. */
export const sharedOwner = (test: FileTests): Owner => {
  const teardowns: Array<() => unknown> = []
  test.after.always(async () => {
    for (const end of teardowns.toReversed()) await end()
  })
  return { teardown: (end) => void teardowns.push(end) }
}

/** Calls `startInstance` once for all tests of a file. The instance starts on first use, and stops after the last test. */
export function shareInstance(test: FileTests, options: PermanentOptions): () => Promise<PermanentInstance>
export function shareInstance(test: FileTests, options?: InstanceOptions): () => Promise<Instance>
export function shareInstance(test: FileTests, options?: InstanceOptions): () => Promise<Instance> {
  const owner = sharedOwner(test)
  let instance: Promise<Instance> | undefined
  return () => (instance ??= startInstance(owner, options))
}
