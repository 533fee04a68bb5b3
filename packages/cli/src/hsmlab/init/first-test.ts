/** A step of a job for GitHub Actions: a command, or an action with its inputs. */
export type JobStep = string | Readonly<{ uses: string; with: Readonly<Record<string, string | number>> }>

/** The first test of a project. Neither its file nor its steps may change a result of `usualCommand`. */
export type FirstTest = Readonly<{
  path: string
  text: string
  /** The user's tasks before `command` works. */
  steps: ReadonlyArray<string>
  notes: ReadonlyArray<string>
  /** Runs this test. */
  command: string
  /** Runs the project's existing tests. */
  usualCommand: string
  /** The existing tests mock AWS in a way that `hsmlab run` would defeat. */
  hasMocks?: boolean
  /** The job's steps before hsmlab is installed. */
  ciSetUp?: ReadonlyArray<JobStep>
  /** The job's steps that run this test. */
  ciSteps: ReadonlyArray<JobStep>
  /** A command that fails if the test was skipped or not found. Runners report success in both cases. */
  ciCheck: string
}>

export const stepIf = (isNeeded: boolean, step: string): ReadonlyArray<string> => (isNeeded ? [step] : [])

/** The `usualCommand` of a project whose command is unknown. */
export const NO_SUITE = 'YOUR-TESTS'

export const XML_REPORT = 'hsmlab-tests.xml'

/** The `ciCheck` for reports in JUnit's format. `refused` is a pattern for grep. */
export const xmlCheck = (reports: string, refused = '<skipped'): string =>
  `grep '<testcase' ${reports} && ! grep -E '${refused}' ${reports}`
