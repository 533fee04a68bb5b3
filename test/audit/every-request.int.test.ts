import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import type { ActionPage, FindingsReport, UserHistory } from '@hsmlab/audit'
import { consoleActions } from '../support/audit/console-actions.ts'
import { approversIn } from '../support/approvers.ts'
import { historyOf } from '../support/audit/key-history.ts'
import type { Instance } from '../support/instance.ts'
import { root } from '../support/repository.ts'
import { shareInstance } from '../support/shared-instance.ts'
import { requireTool, toolOf } from '../support/tools.ts'
import { QUIET_CASES, REQUEST_CASES, UNAVAILABLE_CASES } from './request-cases.ts'
import { type Driver, prepareKeys, prepareTokens, runCases, withCli, withDriver } from './request-drivers.ts'

const shared = shareInstance(test, { permanent: true, args: ['--allow-rule', 'non-sensitive-key'] })

const linesOf = async ({ data }: Instance): Promise<ActionPage['rows']> =>
  (await consoleActions(data, { withLogins: true })).lines.filter(({ kind }) => kind !== 'read')

/** Runs the cases of one client, and compares all new lines of the audit with theirs. */
const check = async (
  t: ExecutionContext,
  client: keyof typeof QUIET_CASES,
  makeCalls: Driver,
  tables = [QUIET_CASES, ...Object.values(REQUEST_CASES)],
): Promise<void> => {
  const instance = await shared()
  const cases = tables.flatMap((each) => each[client] ?? [])
  const before = new Set((await linesOf(instance)).map(({ reference }) => reference))
  await runCases(t, instance, makeCalls, cases)
  const shown = (await linesOf(instance))
    .filter(({ reference, kind, through }) => !before.has(reference) && kind !== 'login' && through !== 'controller')
    .flatMap(({ by, kind, what, keyNames, count }) =>
      Array.from({ length: count }, () => `${by}: ${kind} ${what}${keyNames ? `: ${keyNames.name}` : ''}`),
    )
  // The audit leaves out the name of an unknown user.
  const expected = cases.flatMap(([user, , ...lines]) =>
    lines.map((line) => `${user === 'nobody' ? '' : user}: ${line}`),
  )
  t.deepEqual(shown.sort(), expected.sort())
}

test.serial('what hsmlab does by itself is attributed to nobody', async (t) => {
  const instance = await shared()
  const lines = await linesOf(instance)
  t.deepEqual(
    lines.filter(({ by }) => by !== ''),
    [],
  )
  t.like(
    lines.find(({ what }) => what === 'created a user'),
    { credentials: 'admin', detail: 'user1, crypto-user' },
  )
  t.like(await instance.asked<UserHistory>('audit', 'user', 'admin'), { users: ['admin'], totals: [] })

  await prepareKeys(t, instance)
})

test.serial('every request of cloudhsm-cli gives the lines of its class, and no others', async (t) => {
  const instance = await shared()
  const approvers = approversIn(t, instance)
  if (approvers === undefined) return
  await prepareTokens(t, instance, approvers)
  await check(t, 'cli', withCli)
})

test.serial('every request through PKCS#11 gives the lines of its class, and no others', async (t) => {
  const python = requireTool(t, 'pytest with PyKCS11')
  if (python === undefined) return
  const instance = await shared()
  t.is((await instance.configure('configure-pkcs11', '--enable-certificate-storage')).status, 0)
  await check(t, 'pkcs11', withDriver(python, [join(root, 'test/audit/requests.py')]))

  const { findings } = await instance.asked<FindingsReport>('audit', 'findings')
  const ofOpen = findings.filter(({ message }) => / key open /.test(message))
  t.deepEqual(
    ofOpen.map(({ rule }) => rule),
    ['readable-key', 'exported-key'],
  )
  t.regex(ofOpen[1]?.message ?? '', /was read in the clear/)
  const refusedWraps = (await historyOf(instance, 'kek')).lines.filter(
    ({ kind, by }) => kind === 'refusal' && by === 'bob',
  )
  t.like(refusedWraps, [{ what: 'wrap', isSecondLine: true }])
})

test.serial('every request through Java gives the lines of its class, and no others', async (t) => {
  const jar = requireTool(t, 'cloudhsm-jce.jar')
  if (jar === undefined) return
  const instance = await shared()
  t.is((await instance.configure('configure-jce', '--enable-clear-key-extraction-in-software')).status, 0)
  await check(t, 'java', withDriver(toolOf(t, 'java'), ['-cp', jar, join(root, 'test/audit/Requests.java')]))
})

test.serial('a request that the key availability check refuses has its line, through each client', async (t) => {
  const python = requireTool(t, 'pytest with PyKCS11')
  if (python === undefined) return
  const instance = await shared()
  for (const zone of ['us-east-1a', 'us-east-1c']) t.is((await instance.hsmlab('chaos', 'kill-az', zone)).status, 0)
  await check(t, 'cli', withCli, [UNAVAILABLE_CASES])
  await check(t, 'pkcs11', withDriver(python, [join(root, 'test/audit/requests.py')]), [UNAVAILABLE_CASES])
})
