import * as E from 'fp-ts/lib/Either.js'
import { NOT_RUNNING, withControl } from '@hsmlab/adapter-node/local'
import { mergedCauses, probesLines, type RefusalCauses, refusalSummary } from '@hsmlab/operator-api'
import type { Context } from '../program/context.ts'
import type { Observer } from '../run-command.ts'
import { writeText } from '../write-text.ts'

/** The operator waits 2 s for each service. This limit applies if the instance itself is suspended. */
const ANSWER_MILLIS_MAX = 10_000

/** Matches the texts that name a command for a running instance. */
const NEEDS_INSTANCE = /\b(?:hsmlab (?!run\b)[a-z]+|cloudhsm-cli|configure-[a-z]+)/
const INSTANCE_IS_GONE =
  'The instance of this run is gone. Put the commands of these fixes into the command that you run. Options of hsmlab up and switches of the configure tools are also options of hsmlab run.'

const unknown = (why: string): RefusalCauses => ({
  causes: [],
  omitted: 0,
  missing: [`The refused calls of an instance are unknown, because ${why}`],
})

const causesOf = async (dataDirectory: string, sinceMicros: number): Promise<RefusalCauses> => {
  const answer = await withControl(dataDirectory, async ({ call }) => {
    let timer: NodeJS.Timeout | undefined
    const late = new Promise<undefined>((done) => (timer = setTimeout(() => done(undefined), ANSWER_MILLIS_MAX)))
    const answered = await Promise.race([call('refusalCauses', { sinceMicros }), late])
    clearTimeout(timer)
    return answered ?? E.right(unknown(`it did not answer within ${ANSWER_MILLIS_MAX / 1000} s.`))
  })
  if (E.isRight(answer)) return answer.right
  const { code, message } = answer.left
  return unknown(code === NOT_RUNNING ? 'it stopped before the command ended.' : `it did not answer: ${message}`)
}

/** Collects the refused calls of all instances of a run. */
export interface RunRefusals {
  /** Returns the function that collects from this instance. Nothing is sent to the instance before that. */
  readonly watch: (dataDirectory: string) => () => Promise<void>
  readonly collected: () => RefusalCauses
}

export const runRefusals = (): RunRefusals => {
  let collected = mergedCauses([])
  return {
    watch: (dataDirectory) => {
      const sinceMicros = Date.now() * 1000
      return async () => {
        const causes = await causesOf(dataDirectory, sinceMicros)
        collected = mergedCauses([collected, causes])
      }
    },
    collected: () => collected,
  }
}

/** The text that ends the output of a failed command. It is empty if there is nothing to report. */
export const refusalsText = (list: RefusalCauses): string => {
  const summary = refusalSummary(list)
  const needsInstance = list.causes.some(
    ({ cause, fix, isProbe }) => isProbe !== true && NEEDS_INSTANCE.test(`${cause} ${fix}`),
  )
  const paragraphs = [summary, ...probesLines(list), needsInstance ? INSTANCE_IS_GONE : '']
  return paragraphs.map((text) => (text === '' ? '' : `\n${text}\n`)).join('')
}

/** The observer of `hsmlab run` without `--profile`. It reports the refused calls if the command fails. */
export const refusalObserver = (json: boolean, { io }: Pick<Context, 'io'>): Observer => {
  const { watch, collected } = runRefusals()
  return {
    watch: async (dataDirectory) => {
      const collect = watch(dataDirectory)
      return E.right(async (exit) => (exit === 0 ? undefined : collect()))
    },
    end: async (exit) => {
      const refusals = collected()
      const text = exit === 0 ? '' : refusalsText(refusals)
      if (text !== '') writeText(io.errors, json ? `\n${JSON.stringify({ refusals })}\n` : text)
      return exit
    },
  }
}
