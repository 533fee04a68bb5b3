/** The unit that has a result: a `.test.ts` file, whose id is its path, or a long part, whose id is `subject/name`. */
export type TestFile = {
  id: string
  source: string
  tier: 'quick' | 'rest' | 'long'
  /** Measured for a long part, and estimated for other files. Long jobs start first. */
  usualSeconds: number
  /** The arguments of Node, for a part that is not an ava file. */
  args?: string[]
  /** Extracts lines for the summary from the standard output. */
  findings?: (stdout: string) => string[]
  /** The parts of one group run one after another. */
  group?: 'docker' | 'scenario' | undefined
  /** The titles of the only tests to run. Each must match one test. */
  cases?: string[] | undefined
}

/** One process of the queue. A pack runs several files. */
export type Job = { name: string; isPack: boolean; files: [TestFile, ...TestFile[]] }

export type Settings = {
  seed: number
  match: string[]
  timeoutFactor: number
  isVerbose: boolean
  inspect?: boolean | undefined
  'no-build'?: boolean
}

/** `leftOut` has the reason of each test that could not run. */
export type Result = { id: string; leftOut: string[]; findings: string[] } & Record<Figure, number>
export type Figure = 'passed' | 'failed' | 'seconds' | 'processorSeconds'
