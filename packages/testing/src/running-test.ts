/** The test for which a hook of vitest, jest or node:test runs. */
export interface RunningTest {
  readonly context: unknown
  readonly isConcurrent: boolean
  /** Whether a test that begins now runs inside this one. */
  readonly hasSubtests: () => boolean
  readonly hasFailed: () => boolean
  readonly attach: (text: string) => void
  /** A search repeats single tests, and only the hooks of vitest can skip the others. */
  readonly search?: Readonly<{ name: string; skip: () => void }>
}

export type VitestTask = Readonly<{
  type: string
  name: string
  concurrent?: boolean
  suite?: VitestTask
  file: VitestTask
  result?: Readonly<{ state: string; errors?: ReadonlyArray<{ message: string; stack?: string }> }>
}>
type VitestContext = Readonly<{ task: VitestTask; skip: () => void }>
type NodeContext = Readonly<{ signal: AbortSignal; error?: unknown; diagnostic: (text: string) => void }>
type JestState = Readonly<{ currentlyRunningTest?: Readonly<{ errors: ReadonlyArray<unknown> }> }>

/** The file, the blocks and the task itself. */
export const pathOf = (task: VitestTask): ReadonlyArray<VitestTask> =>
  task === task.file ? [task] : [...pathOf(task.suite ?? task.file), task]

const ofVitest = (context: VitestContext): RunningTest => {
  const { task } = context
  const names = pathOf(task).map(({ name }) => name)
  return {
    context,
    isConcurrent: task.concurrent === true,
    hasSubtests: () => false,
    hasFailed: () => task.result?.state === 'fail',
    attach: (text) => {
      const error = task.result?.errors?.at(-1)
      if (error !== undefined) error.message += `\n\n${text}\n`
    },
    search: { name: names.join(' > '), skip: () => context.skip() },
  }
}

const ofNode = (context: NodeContext): RunningTest => ({
  context,
  isConcurrent: false,
  hasSubtests: () => !context.signal.aborted,
  hasFailed: () => Boolean(context.error),
  attach: (text) => text.split('\n').forEach((line) => context.diagnostic(line)),
})

/** jest gives its hooks no context. Its state is a global under a symbol. */
const ofJest = (): RunningTest => {
  const key = Object.getOwnPropertySymbols(globalThis).find(({ description }) => description === 'JEST_STATE_SYMBOL')
  const test = key && (Reflect.get(globalThis, key) as JestState).currentlyRunningTest
  if (!test) throw new Error('isolateTests needs vitest, jest or node:test. Call cluster.reset() in other runners.')
  return {
    context: undefined,
    isConcurrent: false,
    hasSubtests: () => false,
    hasFailed: () => test.errors.length > 0,
    attach: (text) => {
      throw Object.assign(new Error(text), { stack: text })
    },
  }
}

export const runningTest = (context: unknown): RunningTest => {
  if ('task' in Object(context)) return ofVitest(context as VitestContext)
  return 'diagnostic' in Object(context) ? ofNode(context as NodeContext) : ofJest()
}
