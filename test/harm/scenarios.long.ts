import test, { type ExecutionContext } from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { listShippedScenarios } from '@hsmlab/scenario'
import { until } from '../support/until.ts'
import { type Ledger, ledgerOf } from './ledger.ts'
import { HISTORIES, type History, type LivedIn, livedIn } from './lived-in.ts'
import { changesSince, type CommandEnd, runOn } from './try-command.ts'

const listed = await listShippedScenarios()
if (E.isLeft(listed)) throw new Error(listed.left.message)
const SCENARIOS = listed.right
const [PASSED, FAILED, REFUSED, INTERRUPTED] = [0, 1, 2, 130]

/** Whether the run has told the user about a new line of the ledger. */
const isAnnounced = (line: string, { status, stderr }: CommandEnd): boolean => {
  const [kind = '', name = ''] = line.split(' ')
  const leaves = /^If it passes, it leaves .*(?:\n.*)?/m.exec(stderr)?.[0].replaceAll(/\s+/g, ' ') ?? ''
  const isEvidence = status === FAILED && /stay as\s+evidence/.test(stderr)
  if (kind === 'key') return isEvidence || leaves.includes(`-*-${name.split('-').at(-1)}`)
  if (kind === 'kms-key')
    return leaves.includes('a KMS key') || (line.endsWith('PendingDeletion') && stderr.includes(name))
  if (kind === 'key-store' || name === 'kmsuser') return leaves.includes('the key store')
  if (kind === 'user') return leaves.includes(`the user ${name}`)
  return kind === 'finding' && (isEvidence || / key|the user/.test(leaves))
}

const check = async (t: ExecutionContext, instance: LivedIn, before: Ledger, name: string, end: CommandEnd) => {
  const said = `${name} exited with ${end.status}\n${end.stderr}${end.stdout}`
  const { lost, added } = await changesSince(instance, before)
  t.deepEqual(lost, [], said)
  t.deepEqual(
    added.filter((line) => !isAnnounced(line, end)),
    [],
    said,
  )
  if (end.status === REFUSED) t.regex(end.stdout, /--fresh|--docker/, said)
  else t.regex(end.stderr, new RegExp(`^${name} will disturb the instance in\\s+${instance.data}`), said)
}

/** A single HSM survives no outage. */
const mayFail = (history: History): boolean => history === 'one HSM'

for (const history of HISTORIES) {
  test.serial(`the scenarios that need a new instance are refused on one with ${history}`, async (t) => {
    const instance = await livedIn(t, history)
    const before = await ledgerOf(instance)
    const names = SCENARIOS.filter(({ isFresh }) => isFresh).map(({ name }) => name)
    const end = await runOn(instance, ['chaos', 'run', ...names])
    t.true(end.stdout.includes(`0 passed, 0 failed, ${names.length} not run`), end.stdout)
    await check(t, instance, before, 'each', end)
  })

  for (const { name } of SCENARIOS.filter(({ isFresh }) => !isFresh)) {
    test.serial(`the scenario ${name} is a guest on an instance with ${history}`, async (t) => {
      const instance = await livedIn(t, history)
      const before = await ledgerOf(instance)
      const end = await runOn(instance, [
        'chaos',
        'run',
        name,
        '--no-strict',
        ...(name === 'random' ? ['--duration', '8s'] : []),
      ])
      t.log(`exit code ${end.status}`)
      t.true([PASSED, REFUSED, ...(mayFail(history) ? [FAILED] : [])].includes(end.status ?? -1), end.stdout)
      await check(t, instance, before, name, end)
    })
  }
}

test.serial('Ctrl-C in a random run leaves only the deleted key of its KMS client', async (t) => {
  const instance = await livedIn(t, 'four HSMs and a key store')
  const before = await ledgerOf(instance)
  const end = await runOn(instance, ['chaos', 'run', 'random', '--duration', '5m'], () =>
    until(instance.status, ({ faults }) => faults.length > 1),
  )
  t.is(end.status, INTERRUPTED, end.stdout)
  t.regex(end.stderr, /the key of the KMS client will be deleted[^]*removed the keys/)
  await check(t, instance, before, 'random', end)
})
