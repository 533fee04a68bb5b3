/** The test for which a hook of vitest, jest or node:test runs. */
export interface RunningTest {
  readonly context: unknown
  readonly name: string
  readonly isConcurrent: boolean
  /** Whether a test that begins now runs inside this one. */
  readonly hasSubtests: () => boolean
  readonly hasFailed: () => boolean
  readonly isSkipped: () => boolean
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
  result?: Readonly<{ state: string; pending?: boolean; errors?: ReadonlyArray<{ message: string; stack?: string }> }>
}>
type VitestContext = Readonly<{ task: VitestTask; skip: () => void }>
type NodeContext = Readonly<{ name: string; signal: AbortSignal; error?: unknown; diagnostic: (text: string) => void }>
type JestState = Readonly<{
  currentDescribeBlock?: Readonly<{ hooks?: unknown[] }>
  currentlyRunningTest?: Readonly<{ name: string; errors: ReadonlyArray<unknown> }>
}>

/** The file, the blocks and the task itself. */
export const pathOf = (task: VitestTask): ReadonlyArray<VitestTask> =>
  task === task.file ? [task] : [...pathOf(task.suite ?? task.file), task]

const ofVitest = (context: VitestContext): RunningTest => {
  const { task } = context
  const names = pathOf(task).map(({ name }) => name)
  return {
    context,
    name: task.name,
    isSkipped: () => task.result?.state === 'skip' || task.result?.pending === true,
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
  name: context.name,
  isSkipped: () => false,
  isConcurrent: false,
  hasSubtests: () => !context.signal.aborted,
  hasFailed: () => Boolean(context.error),
  attach: (text) => text.split('\n').forEach((line) => context.diagnostic(line)),
})

/** jest gives its hooks no context. Its state is a global under a symbol. */
const jestState = (): JestState | undefined => {
  const key = Object.getOwnPropertySymbols(globalThis).find(({ description }) => description === 'JEST_STATE_SYMBOL')
  return key && (Reflect.get(globalThis, key) as JestState)
}

/** Makes the `afterAll` hook of `register` run after those that the file has yet to register. */
export const registerLast = (isNodeTest: boolean, register: () => void): void => {
  if (isNodeTest) return void Promise.resolve().then(register)
  // vitest runs these hooks in reverse order. jest refuses a late registration, so its hook is moved.
  register()
  const hooks = jestState()?.currentDescribeBlock?.hooks ?? []
  const own = hooks.at(-1)
  void Promise.resolve().then(() => hooks.push(...hooks.splice(hooks.indexOf(own), 1)))
}

/** Whether a hook belongs to a whole file of node:test, and not to a block. */
export const isTopOfNodeTest = (context: unknown): boolean =>
  'diagnostic' in Object(context) && (context as NodeContext).name === '<root>'

/** Returns a function that tells whether the file has ended, if the runner has one. */
export const fileEndOf = (runner: object): (() => boolean) | undefined =>
  'jest' in runner
    ? (runner.jest as Readonly<{ isEnvironmentTornDown?: () => boolean }>).isEnvironmentTornDown
    : undefined

const ofJest = (): RunningTest => {
  const test = jestState()?.currentlyRunningTest
  if (!test) throw new Error('isolateTests needs vitest, jest or node:test. Call cluster.reset() in other runners.')
  return {
    context: undefined,
    name: test.name,
    isSkipped: () => false,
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
