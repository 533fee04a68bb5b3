import test, { type ExecutionContext } from 'ava'
import { seededRandom } from '@hsmlab/ports/memory'
import { SEED } from '@hsmlab/ports/seed'
import { withAwsCli } from '../aws-api/with-aws-cli.ts'
import { hsmsOf, succeeds } from '../support/cluster.ts'
import { type Instance, startInstance } from '../support/instance.ts'
import { ownAddress } from '../support/network.ts'
import { makeNonFipsCluster } from '../support/non-fips-cluster.ts'
import {
  hasProgramTools,
  issue,
  launchProgram,
  REFUSED,
  runAsAdmin,
  type RunningProgram,
  type Settings,
} from './programs.ts'

const PROGRAMS = 24

/** `enforcing` has three HSMs and enforces mTLS. `small` has one HSM, so its programs need a switch to generate a token key. */
type Clusters = Readonly<
  Record<'enforcing' | 'small', Readonly<{ clusterId: string; address: string; customerCa?: string }>>
>

/** A program's settings, and the results that follow from those settings alone. */
type Case = Readonly<{ settings: Settings; expected: ReadonlyArray<string> }>

const generateCases = (clusters: Clusters, listener: string, gone: string): ReadonlyArray<Case> => {
  const random = seededRandom(SEED)
  const pick = <A>(...choices: readonly [A, ...A[]]): A => choices[(random.bytes(1)[0] ?? 0) % choices.length] as A
  return Array.from({ length: PROGRAMS }, () => {
    const name = pick('enforcing' as const, 'small' as const)
    const { clusterId, address, customerCa } = clusters[name]
    const addresses = pick<string[] | undefined>(undefined, [address], [gone, address], [gone])
    const certificate = pick<string | undefined>('valid', 'valid', 'valid', 'expired', 'stranger', undefined)
    const options = { disable_key_availability_check: pick(true, false), enable_copy_object: pick(true, false) }
    const settings = {
      listener: pick<string | undefined>(listener, undefined),
      clusterId,
      addresses,
      certificate,
      customerCa,
      options,
    }
    const isStale = addresses !== undefined && !addresses.includes(address)
    if (isStale || (name === 'enforcing' && certificate !== 'valid')) return { settings, expected: [REFUSED] }
    const tokenKey = name === 'small' && !options.disable_key_availability_check ? 'CKR_FUNCTION_FAILED' : 'ok'
    const relabel = options.enable_copy_object ? 'ok' : 'CKR_FUNCTION_NOT_SUPPORTED'
    return { settings, expected: [clusterId, tokenKey, 'ok', relabel] }
  })
}

const resultsOf = async ({ ask }: RunningProgram): Promise<ReadonlyArray<string>> => {
  const started = await ask('start')
  if (started === REFUSED) return [started]
  return [started, await ask('token-key'), await ask('session-key'), await ask('relabel')]
}

const enforceMtls = async (t: ExecutionContext, instance: Instance, clusterId: string): Promise<void> => {
  await Promise.all(['root', 'stranger'].map((name) => issue(t, instance, name)))
  await Promise.all([issue(t, instance, 'valid', 'root'), issue(t, instance, 'expired', 'root', -1)])
  for (const command of ['register-trust-anchor --path root.crt', 'set-enforcement --level cluster']) {
    const result = await runAsAdmin(instance, { clusterId, certificate: 'valid' }, `cluster mtls ${command}`)
    t.is(result.status, 0, result.text)
  }
}

test.serial('programs with random settings get the same results alone and together', async (t) => {
  if (!hasProgramTools(t)) return
  const listener = ownAddress()
  const instance = withAwsCli(t, await startInstance(t, { args: ['--strict', '--listen', listener] }))
  if (instance === undefined) return
  const [replaced] = await hsmsOf(instance)
  await succeeds(t, instance, 'chaos', 'replace-hsm', replaced?.hsmId ?? '')
  await makeNonFipsCluster(t, instance)
  const [enforcing, small] = (await instance.status()).clusters.map(({ clusterId, hsms }) => ({
    clusterId,
    address: hsms[0]?.eniIp ?? '',
  }))
  if (enforcing === undefined || small === undefined) return t.fail('there are not two clusters')
  await enforceMtls(t, instance, enforcing.clusterId)
  // The settings of the data folder must not reach a program that has its own.
  const certificate = ['--client-cert-hsm-tls-file', 'valid.crt', '--client-key-hsm-tls-file', 'valid.key']
  t.is((await instance.configure('configure-pkcs11', ...certificate, '--enable-copy-object')).status, 0)
  const clusters = { enforcing, small: { ...small, customerCa: instance.file('ca.crt') } }
  const cases = generateCases(clusters, listener, replaced?.eniIp ?? '')
  const compare = (results: ReadonlyArray<ReadonlyArray<string>>, how: string): void => {
    const actual = cases.map(({ settings }, i) => ({ settings, expected: results[i] }))
    t.deepEqual(actual, cases, `${how}, with HSMLAB_SEED=${SEED}`)
  }

  const alone: Array<ReadonlyArray<string>> = []
  for (const { settings } of cases) {
    const program = await launchProgram(t, instance, settings)
    alone.push(await resultsOf(program))
    await program.stop()
  }
  compare(alone, 'alone')
  const programs = await Promise.all(cases.map(({ settings }) => launchProgram(t, instance, settings)))
  compare(await Promise.all(programs.map(resultsOf)), 'together')
})
