import { join } from 'node:path'
import test from 'ava'
import { NODE } from '@hsmlab/ports/programs'
import { root } from '../support/repository.ts'
import { runExplore, idsOf } from './explored.ts'
import { privateHome } from './private-home.ts'

const inJobs = (name: string): string => join(root, 'test/own-program/jobs', name)

test('explore restores the files of the setup, ignores the same bytes again, and names data under a deleted key', async (t) => {
  const job = inJobs('jobs.mjs')
  const setup = ['--fixtures', inJobs('fixtures.yaml'), '--setup', `'${NODE}' '${job}' store-record`]
  const narrowed = ['--only', 's3:HeadObject,s3:CopyObject,persistent', '--jobs', '1', '--timeout', '50s']
  const found = await runExplore(await privateHome(t), ...setup, ...narrowed, '--', NODE, job, 'move-record')
  t.deepEqual(idsOf(found), ['loses-data/s3-object/vault/record:unreadable'])
  t.regex(
    found.findings[0]?.sentence ?? '',
    /^When s3:CopyObject #1 .* vault\/record stays encrypted under KMS key \S+ \(alias\/old\), which is scheduled for deletion\.$/,
  )
})
