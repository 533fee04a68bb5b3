import { copyFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { withControl } from '@hsmlab/adapter-node/local'
import type { AllActions, FindingsReport, UserHistory } from '@hsmlab/audit'
import { NODE } from '@hsmlab/ports/programs'
import { approversIn } from '../support/approvers.ts'
import { historyOf } from '../support/audit/key-history.ts'
import { ADMIN, type CliLogin, bin, type Instance } from '../support/instance.ts'
import { root } from '../support/repository.ts'
import { run } from '../support/run.ts'
import { shareInstance } from '../support/shared-instance.ts'
import { requireTool, toolOf } from '../support/tools.ts'
import { QUIET_CASES, REQUEST_CASES, type RequestCase } from './request-cases.ts'

const shared = shareInstance(test, { permanent: true })

const as = (name: string): CliLogin => (name === 'admin' ? ADMIN : { role: 'crypto-user', pin: `${name}:password1` })

const linesOf = async ({ data }: Instance): Promise<AllActions['lines']> => {
  const answer = await withControl(data, (control) => control.call('actions', {}))
  if (E.isLeft(answer)) throw new Error(answer.left.message)
  return (answer.right.list as AllActions).lines
}

const cli = async (instance: Instance, user: string, call: string) => {
  const args = call.split(' ')
  return instance.cloudhsmCli(
    user === '' ? undefined : as(user),
    ...args.map((each) => (/\.(token|crt|pem|pub)$/.test(each) ? instance.file(each) : each)),
  )
}

/** One login must serve as source and destination, which needs the interactive mode. */
const replicate = async (instance: Instance, user: string, call: string): Promise<string> => {
  const login = `login --username ${user} --role ${as(user).role} --password password1`
  const input = `${login}\n${call.replaceAll('CLUSTER', instance.ready.clusters[0]?.clusterId ?? '')}\n`
  const { text } = await run(NODE, [bin('cloudhsm-cli'), 'interactive'], { env: instance.env, input })
  return text.includes('Successfully replicated') ? 'done' : 'refused'
}

const prepare = async (t: ExecutionContext, instance: Instance, user: string, call: string): Promise<void> => {
  const { status, text } = await cli(instance, user, call)
  t.is(status, 0, text)
}

/** Runs the cases of one client, and compares all new lines of the audit with theirs. `makeCalls` returns `done` or `refused` for each. */
const check = async (
  t: ExecutionContext,
  client: keyof typeof QUIET_CASES,
  makeCalls: (instance: Instance, cases: ReadonlyArray<RequestCase>) => Promise<ReadonlyArray<string>>,
): Promise<void> => {
  const instance = await shared()
  const cases = [QUIET_CASES, ...Object.values(REQUEST_CASES)].flatMap((each) => each[client] ?? [])
  const before = new Set((await linesOf(instance)).map(({ reference }) => reference))
  const results = await makeCalls(instance, cases)
  t.deepEqual(
    cases.map(([user, call], at) => `${user}: ${call}: ${results[at]}`),
    cases.map(([user, call, ...lines]) => `${user}: ${call}: ${/\brefusal/.test(lines.join()) ? 'refused' : 'done'}`),
  )
  const shown = (await linesOf(instance))
    .filter(({ reference, kind }) => !before.has(reference) && kind !== 'login')
    .flatMap(({ by, kind, what, keyNames, count }) =>
      Array.from({ length: count }, () => `${by}: ${kind} ${what}${keyNames ? `: ${keyNames.name}` : ''}`),
    )
  t.deepEqual(shown.sort(), cases.flatMap(([user, , ...lines]) => lines.map((line) => `${user}: ${line}`)).sort())
}

const withDriver =
  (program: Parameters<typeof run>[0], args: ReadonlyArray<string>) =>
  async (instance: Instance, cases: ReadonlyArray<RequestCase>) => {
    const env = { ...instance.env, CERTIFICATE: instance.file('ca.crt') }
    const { status, text } = await run(program, [...args, ...cases.flatMap(([user, call]) => [user, call])], { env })
    if (status !== 0) throw new Error(text)
    return text.match(/^(done|refused)$/gm) ?? []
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

  await copyFile(join(instance.data, 'customerCA.crt'), instance.file('ca.crt'))
  for (const name of ['alice', 'bob'])
    await prepare(t, instance, 'admin', `user create --username ${name} --role crypto-user --password password1`)
  const attributes = {
    kek: 'wrap=true encrypt=true decrypt=true sign=true verify=true',
    open: 'extractable=true sensitive=false',
    sealed: 'extractable=false sign=false verify=false',
  }
  for (const [label, own] of Object.entries(attributes)) {
    const generate = `key generate-symmetric aes --label ${label} --key-length-bytes 32 --attributes ${own}`
    await prepare(t, instance, 'alice', `${generate} --share-crypto-users bob`)
  }
  const pair = 'key generate-asymmetric-pair ec --curve secp256r1 --public-label public --private-label private'
  await prepare(t, instance, 'alice', pair)
})

test.serial('every request of cloudhsm-cli gives the lines of its class, and no others', async (t) => {
  const instance = await shared()
  const approvers = approversIn(t, instance)
  if (approvers === undefined) return
  for (const [signer, file] of [
    ['admin', 'signed.token'],
    ['forger', 'forged.token'],
  ] as const) {
    await approvers.keyPair(signer)
    await prepare(t, instance, 'admin', `quorum token-sign generate --service registration --token ${file}`)
    await approvers.signAll(signer, instance.file(file))
  }
  const approval = { version: '2.0', service: 'user-management', approval_data: 'AAAA', token: 'AAAA', signatures: [] }
  await writeFile(instance.file('user.token'), JSON.stringify(approval))
  await check(t, 'cli', async (_, cases) => {
    const results: string[] = []
    for (const [user, call] of cases) {
      if (call.includes('CLUSTER')) results.push(await replicate(instance, user, call))
      else results.push((await cli(instance, user, call)).status === 0 ? 'done' : 'refused')
    }
    return results
  })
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
