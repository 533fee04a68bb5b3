import { once } from 'node:events'
import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import test from 'ava'
import { NODE } from '@hsmlab/ports/programs'
import { until } from '../support/until.ts'
import { root } from '../support/repository.ts'
import { killGroup } from '../support/run.ts'
import { runExplore, idsOf } from './explored.ts'
import { type PrivateHome, privateHome } from './private-home.ts'

/** Writes a program that creates a KMS key with the AWS SDK, which retries after a failure or a six-second timeout. */
const writeMaker = (home: PrivateHome): Promise<void> =>
  writeFile(
    home.file('make-key.cjs'),
    `const { KMS } = require(${JSON.stringify(join(root, 'node_modules/@aws-sdk/client-kms'))})
    new KMS({ requestHandler: { requestTimeout: 6000, throwOnRequestTimeout: true } }).createKey({})`,
  )

test('explore finds that an SDK retry creates a second KMS key, and its scenario reproduces the finding', async (t) => {
  const home = await privateHome(t)
  await writeMaker(home)
  const setup = ['--empty', '--setup', `'${NODE}' make-key.cjs`, '--timeout', '50s', '--jobs', '1']
  const narrowed = ['--only', 'error,lost-answer,persistent', '--junit', 'junit.xml']
  const found = await runExplore(home, ...setup, ...narrowed, '--', NODE, 'make-key.cjs', '<b>password1')
  t.like(found, { status: 1, notTried: 0 })
  t.deepEqual(idsOf(found), ['leaves-more/kms-key/kms:CreateKey#1'])
  const [{ sentence, scenario, repeats } = t.fail()] = found.findings
  t.is(
    sentence,
    'When kms:CreateKey #1 takes effect but answers KMSInternalException, the run leaves an extra KMS key without an alias.',
  )
  t.true(repeats)
  t.regex(await readFile(home.file(found.page), 'utf8'), /&lt;b&gt;\*\*\*\*/)
  t.regex(await readFile(home.file('junit.xml'), 'utf8'), /name="leaves-more\/kms-key\/kms:CreateKey#1"><failure /)
  t.deepEqual(await home.leftBehind(), [])

  const repeated = await home.hsmlab('chaos', 'run', scenario)
  t.is(repeated.status, 1)
  t.regex(repeated.text, /the run leaves an extra KMS key/)
})

test('explore searches each client of a scenario, names the rules that are off, and leaves no earlier report', async (t) => {
  const home = await privateHome(t)
  await writeMaker(home)
  const reader = [
    NODE,
    '-e',
    `new (require(${JSON.stringify(join(root, 'node_modules/@aws-sdk/client-kms'))}).KMS)().listKeys({})`,
  ]
  const load = [
    { name: 'reader', kind: 'command', command: reader },
    { name: 'maker', kind: 'command', command: [NODE, 'make-key.cjs'] },
  ]
  await writeFile(home.file('two.yaml'), JSON.stringify({ name: 'two', duration: '1s', load }))
  const common = ['--scenario', 'two.yaml', '--empty', '--jobs', '1', '--allow-rule', 'failover']
  const found = await runExplore(home, ...common, '--only', 'lost-answer')
  t.like(found, { status: 1, rulesOff: ['failover'] })
  t.deepEqual(idsOf(found), ['leaves-more/kms-key/kms:CreateKey#1@maker'])
  t.like(found, { calls: [{ test: 'reader' }, { test: 'maker' }] })
  t.regex(await readFile(home.file(found.page), 'utf8'), /A default rule is off \(failover\)/)
  t.regex((await home.hsmlab('chaos', 'run', found.findings[0]?.scenario ?? '')).text, /leaves an extra KMS key/)

  const misspelled = await home.hsmlab('chaos', 'explore', ...common, '--only', 'kms:CreateKye,kms:ListKeys')
  t.is(misspelled.status, 2)
  t.regex(misspelled.text, /matches --only kms:CreateKye\./)
  await t.throwsAsync(readFile(home.file(found.page)), { code: 'ENOENT' })
})

test('explore takes the program from a scenario, gives it an input, and passes with an accepted finding', async (t) => {
  const home = await privateHome(t)
  await writeMaker(home)
  const command = JSON.stringify(`read -r line && '${NODE}' "$line"`)
  await writeFile(
    home.file('mine.yaml'),
    `name: x\nduration: 1s\nload: [{ name: a, kind: command, command: ${command} }]`,
  )
  await writeFile(home.file('input'), 'make-key.cjs\n')
  await writeFile(home.file('accepted'), '\ufeffleaves-more/* # known\r\nhangs\r\n')
  const files = ['--scenario', 'mine.yaml', '--input', 'input', '--accepted', 'accepted']
  const { status, text } = await home.hsmlab(
    'chaos',
    'explore',
    ...files,
    '--empty',
    '--only',
    'lost-answer',
    '--jobs',
    '1',
  )
  t.is(status, 0, text)
  t.regex(text, /Line 2 of the accepted file matches no finding[^]*No findings \(1 accepted\)/)
})

test('a search that cannot run exits with code 2 and prints the cause', async (t) => {
  const home = await privateHome(t)
  const cases = [
    [['--setup', 'echo no key; exit 4', '--', 'true'], /setup command failed \(exit 4\)\.\n {2}no key/],
    [['--check', 'false', '--', 'true'], /Without any fault the check fails \(exit 1\)/],
    [['--junit', '.', '--', 'true'], /--junit: Cannot write \./],
    [['--', 'true'], /made no PKCS#11 call and no AWS call/],
  ] as const
  for (const [args, expectedError] of cases) {
    const { status, stderr } = await home.hsmlab('chaos', 'explore', '--empty', ...args)
    t.is(status, 2)
    t.regex(stderr, expectedError)
  }
})

test('a search that is killed leaves nothing behind', async (t) => {
  const home = await privateHome(t)
  await writeMaker(home)
  const child = home.launch('chaos', 'explore', '--empty', '--jobs', '2', '--', NODE, 'make-key.cjs')
  t.teardown(() => killGroup(child))
  await until(home.leftBehind, ({ length }) => length >= 2)
  killGroup(child)
  await once(child, 'exit')
  t.deepEqual(await until(home.leftBehind, ({ length }) => length === 0), [])
})
