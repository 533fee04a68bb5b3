import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { NODE } from '@hsmlab/ports/programs'
import { root } from '../support/repository.ts'
import { runExplore, idsOf } from './explored.ts'
import { incidentOf } from './incidents.ts'
import { privateHome } from './private-home.ts'

/** Searches the programs of jobs/jobs.mjs, which use the AWS SDK. The seeded test of the package `scenario` covers more variants, without an instance. */

const inJobs = (name: string): string => join(root, 'test/own-program/jobs', name)

type Search = Readonly<{ job: string; setup?: string; only: string }>

const searched = async (t: ExecutionContext, { job, setup, only }: Search) => {
  const program = inJobs('jobs.mjs')
  const home = await privateHome(t, { AWS_CONFIG_FILE: inJobs('aws-config') })
  const before = setup === undefined ? [] : ['--setup', `'${NODE}' '${program}' ${setup}`]
  const options = ['--fixtures', inJobs('fixtures.yaml'), ...before, '--only', only, '--jobs', '2']
  return { home, ...(await runExplore(home, ...options, '--', NODE, program, job)) }
}

const BUGS: ReadonlyArray<Search & Readonly<{ id: string; sentence: RegExp }>> = [
  {
    job: 'first-start-racing',
    only: 'race',
    id: 'loses-data/s3-object/vault/key:race',
    sentence: /of the second copy is replaced/,
  },
  {
    job: 'rotate-ignoring-errors',
    setup: 'store-secrets',
    only: 'kms:ReEncrypt#1,persistent',
    id: 'loses-data/s3-object/vault/alice:unreadable',
    sentence: /vault\/alice stays encrypted under KMS key \S+ \(alias\/old\), which is scheduled for deletion/,
  },
  {
    job: 'rotate-file-ignoring-errors',
    setup: 'store-file',
    only: 'kms:ReEncrypt,persistent',
    id: 'loses-data/file/secret.json:unreadable',
    sentence: /file secret\.json stays encrypted under KMS key/,
  },
  {
    job: 'random-once',
    only: 'expiry',
    id: 'fails/expiry/kms:GenerateRandom',
    sentence: /session reaches its Expiration/,
  },
]

for (const bug of BUGS) {
  test.serial(`explore finds the bug of ${bug.job}, and its scenario reproduces it`, async (t) => {
    const { home, findings } = await searched(t, bug)
    const [{ id, sentence, scenario } = t.fail()] = findings
    t.is(id, bug.id)
    t.regex(sentence, bug.sentence)
    const repeated = await home.hsmlab('chaos', 'run', scenario)
    t.is(repeated.status, 1)
    t.regex(repeated.text, bug.sentence)
  })
}

const CORRECT: ReadonlyArray<Search> = [
  { job: 'first-start-conditional', only: 'race,crash,persistent,lost-answer' },
  { job: 'first-start-with-lease', only: 'race,crash,persistent,lost-answer' },
  { job: 'rotate', setup: 'store-secrets', only: 'race,crash,persistent,lost-answer' },
  { job: 'random-renewing', only: 'expiry,error' },
]

for (const search of CORRECT) {
  test.serial(`${search.job} has no finding`, async (t) => {
    const found = await searched(t, search)
    t.deepEqual([found.status, found.notTried, idsOf(found)], [0, 0, []], JSON.stringify(found.findings))
  })
}

test.serial('a job that disables the key of its previous run fails an incident only with its bug', async (t) => {
  const run = async (job: string) => {
    const home = await privateHome(t, { AWS_MAX_ATTEMPTS: '1' })
    return incidentOf(home, 'during-backup', '--fixtures', inJobs('fixtures.yaml'), '--', NODE, inJobs('jobs.mjs'), job)
  }
  const [correct, buggy] = await Promise.all([run('nightly'), run('nightly-ignoring-errors')])
  t.is(correct.outcome, 'survived', correct.text)
  t.regex(buggy.text, /vault\/alice stays encrypted under KMS key \S+, which is disabled/)
})
