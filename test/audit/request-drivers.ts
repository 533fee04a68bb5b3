import { copyFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { ExecutionContext } from 'ava'
import { NODE } from '@hsmlab/ports/programs'
import type { Approvers } from '../support/approvers.ts'
import { ADMIN, type CliLogin, bin, type Instance } from '../support/instance.ts'
import { run } from '../support/run.ts'
import type { RequestCase } from './request-cases.ts'

/** Makes the calls of one client, and returns `done` or `refused` for each. */
export type Driver = (instance: Instance, cases: ReadonlyArray<RequestCase>) => Promise<ReadonlyArray<string>>

const as = (name: string): CliLogin => (name === 'admin' ? ADMIN : { role: 'crypto-user', pin: `${name}:password1` })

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

export const withDriver =
  (program: Parameters<typeof run>[0], args: ReadonlyArray<string>) =>
  async (instance: Instance, cases: ReadonlyArray<RequestCase>) => {
    const env = { ...instance.env, CERTIFICATE: instance.file('ca.crt') }
    const { status, text } = await run(program, [...args, ...cases.flatMap(([user, call]) => [user, call])], { env })
    if (status !== 0) throw new Error(text)
    return text.match(/^(done|refused)$/gm) ?? []
  }

export const withCli: Driver = async (instance, cases) => {
  const results: string[] = []
  for (const [user, call] of cases) {
    if (call.includes('CLUSTER')) results.push(await replicate(instance, user, call))
    else results.push((await cli(instance, user, call)).status === 0 ? 'done' : 'refused')
  }
  return results
}

/** Creates the users and keys that the cases need. */
export const prepareKeys = async (t: ExecutionContext, instance: Instance): Promise<void> => {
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
}

/** Writes the token files that the cases need. */
export const prepareTokens = async (t: ExecutionContext, instance: Instance, approvers: Approvers): Promise<void> => {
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
}

/** Runs the cases, and checks that exactly those with a refusal or a failure fail. */
export const runCases = async (
  t: ExecutionContext,
  instance: Instance,
  makeCalls: Driver,
  cases: ReadonlyArray<RequestCase>,
): Promise<void> => {
  const results = await makeCalls(instance, cases)
  t.deepEqual(
    cases.map(([user, call], at) => `${user}: ${call}: ${results[at]}`),
    cases.map(
      ([user, call, ...lines]) =>
        `${user}: ${call}: ${/\b(?:refusal|failure)/.test(lines.join()) ? 'refused' : 'done'}`,
    ),
  )
}
