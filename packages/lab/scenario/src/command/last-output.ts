/**
 * Keeps what the end of a program's output says about its exit.
 *
 * An exit code does not tell an uncaught error from a planned exit, and neither does a stack trace, which a program may log for an error
 * that it has caught. Only Node marks the difference: it ends the report of a fatal error with its version. Python prints the same
 * traceback as `traceback.print_exc()`. The JVM's "Exception in thread" proves the end of one thread, which the process can outlive.
 */

/** `lastOutput`: the last lines, without stack frames and the properties of errors. `isUncaught`: the runtime has reported that an uncaught error ended the program. */
export type ExitEvidence = Readonly<{ lastOutput?: ReadonlyArray<string>; isUncaught?: boolean }>

export interface LastOutput {
  readonly add: (stream: 'stdout' | 'stderr', line: string) => void
  /** `hasFailed`: the program did not exit with 0. */
  readonly evidence: (hasFailed: boolean) => ExitEvidence
}

const LINES_MAX = 3
/** The version follows a stack frame, the end of the error's properties, or a hint for a thrown value that has no stack. */
const NODE_REPORT_END = /^(?:\s+at .*|.*[}\]]|\(Use `.* --trace-uncaught .*)\nNode\.js v\d+\.\d+\.\d+\S*$/

export const lastOutput = (): LastOutput => {
  let lines: ReadonlyArray<string> = []
  // The order of lines is certain only within one stream.
  const lastTwo = { stdout: ['', ''], stderr: ['', ''] }
  return {
    add: (stream, line) => {
      lastTwo[stream] = [...lastTwo[stream].slice(1), line]
      if (!/^(?:\s|[}\]]$)/.test(line)) lines = [...lines, line].slice(-LINES_MAX)
    },
    evidence: (hasFailed) => {
      if (hasFailed && Object.values(lastTwo).some((two) => NODE_REPORT_END.test(two.join('\n'))))
        return { isUncaught: true }
      return lines.length === 0 ? {} : { lastOutput: lines }
    },
  }
}
