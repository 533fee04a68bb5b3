import { readFile } from 'node:fs/promises'
import type { ExecutionContext } from 'ava'
import { NODE } from '@hsmlab/ports/programs'
import { bin } from '../../support/instance.ts'
import { projectBesideAws, type Runner, SHELL_ENDPOINT } from './beside-aws.ts'

type Outcome = Readonly<{ moment: string; kind: string; client: string; error: string }>

/** The names in moments.cjs. */
export const CHANGES = ['untouched', 'replaced', 'assigned', 'cleared', 'without endpoints']
export const SHELLS = { AWS: {}, 'an endpoint': { AWS_ENDPOINT_URL: SHELL_ENDPOINT } }
/** Six moments with 14 clients, and the late timer. */
const callsOf = (runner: Runner): number => 6 * 14 + (runner === 'jest' ? 5 : 14)

/** Runs the test that `hsmlab init` writes, with the calls of moments.cjs around it. */
const runTemplate = async (t: ExecutionContext, runner: Runner, variables: Record<string, string>, hasKit: boolean) => {
  const project = await projectBesideAws(t, variables)
  if (project === undefined) return undefined
  const { stdout } = await project.run(
    NODE,
    bin('hsmlab'),
    'init',
    '--json',
    '--runner',
    runner,
    '--region',
    'us-east-1',
  )
  const [, path = ''] = (JSON.parse(stdout.toString()) as { created: string[] }).created
  const source = await readFile(project.file(path), 'utf8')
  const start = source.indexOf('const started')
  const load = runner === 'jest' ? "const moments = require('./moments.cjs')" : "import moments from './moments.cjs'"
  const [imports, rest] = [source.slice(0, start), hasKit ? source.slice(start) : '']
  await project.write(path, [imports, load, 'moments.above(runner)', rest, 'moments.below(runner)'].join('\n'))
  const result = await project.runSuite(runner)
  t.is(result.status, 0, result.text)
  t.is(result.outcomes.length, callsOf(runner))
  return { received: result.received, outcomes: result.outcomes.map((line) => JSON.parse(line) as Outcome) }
}

const isWrong = ({ moment, kind, error }: Outcome): boolean => {
  const isExplained = /^hsmlab(?:: A request .* was not sent\. The address | does not have)/.test(error)
  if (kind !== 'redirected' || moment === 'late timer') return !isExplained
  return error !== '' && (['before each', 'test', 'after each'].includes(moment) || !isExplained)
}

export const guardedCase = (runner: Runner, change: string, shell: keyof typeof SHELLS) =>
  [
    `no request of init's test leaves ${runner}, in a shell for ${shell} with the environment ${change}`,
    async (t: ExecutionContext) => {
      const result = await runTemplate(t, runner, { ...SHELLS[shell], CHANGE: change }, true)
      if (result !== undefined) t.deepEqual([result.received, result.outcomes.filter(isWrong)], [[], []])
    },
  ] as const

export const controlCase = (runner: Runner, shell: keyof typeof SHELLS) =>
  [
    `without the kit, the stand-in receives every request of ${runner}, in a shell for ${shell}`,
    async (t: ExecutionContext) => {
      const result = await runTemplate(t, runner, { ...SHELLS[shell], CHANGE: 'untouched' }, false)
      if (result !== undefined) t.is(result.received.length, callsOf(runner))
    },
  ] as const
