import test from 'ava'
import { startWriteLoad } from '../support/audit/write-load.ts'
import { startProduct } from '../support/product.ts'
import { hasLoadTools, readEverything } from './busy-setup.ts'

test('readers of a busy instance raise no alarm, and see every acknowledged use', async (t) => {
  if (!hasLoadTools(t)) return
  const product = await startProduct(t)
  const load = await startWriteLoad(t, product)
  await readEverything(t, product, load)
  await load.stop()
})
