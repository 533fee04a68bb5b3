import { subject } from '../bus.ts'
import type { BusTest, OpenBus } from './bus-test.ts'
import { datagramsContract } from './datagrams.ts'
import { feedContract } from './feed.ts'
import { requestsContract } from './requests.ts'
import type { Test } from './test-face.ts'

/** The contract of every bus. `open` may return a fresh bus or a shared one, because each test uses its own subjects. */
export const busContract = (test: Test, open: OpenBus): void => {
  let tests = 0
  const busTest: BusTest = (title, check) => {
    tests += 1
    const at = subject('contract', `t${tests}`)
    test(title, async (t) => {
      const bus = await open()
      t.teardown(bus.close)
      await check(t, bus, at)
    })
  }
  requestsContract(busTest)
  datagramsContract(busTest)
  feedContract(busTest)
}
