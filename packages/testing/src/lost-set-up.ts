import { pathOf, type VitestTask } from './running-test.ts'

/** Notices that a suite with its own hooks has undone a fault or clock jump that was meant for several tests. */
export interface LostSetUp {
  readonly add: (change: string) => void
  readonly onHeal: () => void
  readonly onCheckpoint: () => void
  /** These two throw the fix. */
  readonly onReset: () => void
  readonly onTest: () => void
}

/** `block` is known only under vitest. */
type SetUp = Readonly<{ change: string; block: VitestTask | undefined }>

export const CLOCK_JUMP = 'clock forward'

const vitestTask = (): VitestTask | undefined =>
  (Reflect.get(globalThis, '__vitest_worker__') as Readonly<{ current?: VitestTask }> | undefined)?.current

const isInBlock = ({ block }: SetUp): boolean => {
  const task = vitestTask()
  return block !== undefined && task?.type === 'test' && pathOf(task).includes(block)
}

const refuse = (lost: ReadonlyArray<SetUp>): void => {
  if (lost.length === 0) return
  throw new Error(
    `cluster.reset() has undone set-up from outside a test: ${lost.map(({ change }) => change).join(', ')}. Move that set-up into beforeEach, after the reset, or use the beforeAll of isolateTests (docs/testing/README.md).`,
  )
}

export const lostSetUp = (): LostSetUp => {
  let pending: ReadonlyArray<SetUp> = []
  let lost: ReadonlyArray<SetUp> = []
  let isBeforeTests = true
  return {
    add: (change) => {
      const block = vitestTask()
      if (block === undefined ? isBeforeTests : block.type === 'suite') pending = [...pending, { change, block }]
    },
    onHeal: () => void (pending = pending.filter(({ change }) => change === CLOCK_JUMP)),
    onCheckpoint: () => void (pending = []),
    onReset: () => {
      // The first reset may be that after the block's only test, so only a second one shows a loss.
      const earlier = lost.filter(isInBlock)
      lost = [...earlier, ...pending]
      pending = []
      refuse(earlier)
    },
    onTest: () => {
      const missing = lost.filter((each) => (each.block === undefined ? isBeforeTests : isInBlock(each)))
      isBeforeTests = false
      refuse(missing)
    },
  }
}
