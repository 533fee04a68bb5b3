import type { TestFn } from 'ava'
import { type Owner, type Instance, startInstance } from './instance.ts'

/** Owns the resources that the tests of a file share, and tears them down after the last test. */
export const sharedOwner = (test: Pick<TestFn, 'after'>): Owner => {
  const teardowns: Array<() => unknown> = []
  test.after.always(async () => {
    for (const end of teardowns.toReversed()) await end()
  })
  return { teardown: (end) => void teardowns.push(end) }
}

/** Shares one instance among the tests of a file. It starts on first use, and stops after the last test. `args`: options of `hsmlab up`. */
export const shareInstance = (
  test: Pick<TestFn, 'after'>,
  ...args: ReadonlyArray<string>
): (() => Promise<Instance>) => {
  const owner = sharedOwner(test)
  let instance: Promise<Instance> | undefined
  return () => (instance ??= startInstance(owner, ...args))
}
