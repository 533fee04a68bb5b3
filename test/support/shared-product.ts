import type { TestFn } from 'ava'
import { type Owner, type Product, startProduct } from './product.ts'

/** Owns what the tests of a file share, and ends it after the last of them. */
export const sharedOwner = (test: Pick<TestFn, 'after'>): Owner => {
  const teardowns: Array<() => unknown> = []
  test.after.always(async () => {
    for (const end of teardowns.toReversed()) await end()
  })
  return { teardown: (end) => void teardowns.push(end) }
}

/** One product for the tests of a file: the first to ask starts it, and it ends after the last. `args`: options of `hsmlab up`. */
export const shareProduct = (test: Pick<TestFn, 'after'>, ...args: ReadonlyArray<string>): (() => Promise<Product>) => {
  const owner = sharedOwner(test)
  let product: Promise<Product> | undefined
  return () => (product ??= startProduct(owner, ...args))
}
