import test, { type ExecutionContext } from 'ava'
import { execute, NODE } from '@hsmlab/ports/programs'
import { losesAndRegains } from '../support/client-place.ts'
import { agreement, hsmsOf, makeKey, moreSignatures, noneFailed } from '../support/cluster.ts'
import { type Composition, container, startComposition, ZONES } from '../support/compose/composition.ts'
import { DEBIAN_IMAGE, importFolder } from '../support/compose/images.ts'
import { finding } from '../support/findings.ts'
import { until } from '../support/until.ts'
import { systemPrograms } from '../support/pkcs11.ts'
import { bin, dataOf, USER1 } from '../support/instance.ts'
import { run } from '../support/run.ts'
import { pkcs11ToolSigner, type Signer, wireSigners } from '../support/signers.ts'
import { requireTool } from '../support/tools.ts'
import { chaosByHand, scenarios } from './by-hand.ts'
import { signsAndVerifies } from './signs-and-verifies.ts'

type KeyList = Readonly<{ matched_keys: ReadonlyArray<Readonly<{ attributes: Readonly<{ label: string }> }>> }>
type VerifyOutput = Readonly<{ same: boolean; compared: boolean; logs: ReadonlyArray<Readonly<{ log: string }>> }>

/** The controller reads the records of the audit sink, which runs in another container. */
const awsReadsTheAuditLog = async (t: ExecutionContext, { env, folder, ready }: Composition): Promise<void> => {
  const aws = requireTool(t, 'aws')
  if (aws === undefined) return
  const args = ['--endpoint-url', ready.endpoint, '--output', 'text', 'logs', 'describe-log-groups']
  const result = await run(aws, [...args, '--query', 'logGroups[].logGroupName'], { env, cwd: folder })
  t.is(result.text.trim(), `/aws/cloudhsm/${ready.clusters[0]?.clusterId}`)
}

/** Runs the application of docker-compose.yml with Debian 13's tools. It has only an address and a certificate. */
const signsInAnotherContainer = async (t: ExecutionContext, { compose, dockerd }: Composition): Promise<void> => {
  const debian = requireTool(t, 'trixie')
  if (debian === undefined) return
  await importFolder(dockerd, debian, DEBIAN_IMAGE)
  await compose('build', '--build-arg', `BASE_IMAGE=${DEBIAN_IMAGE}`, 'application')
  const { text } = await compose('run', '--rm', 'application')
  // The first bytes of a DER-encoded ECDSA signature.
  t.regex(text, /Key pair generated[^]*\n 30 4[0-6] 02 /)
}

const keysOf = (instance: Composition) => instance.cloudhsmCli(USER1, 'key', 'list', '--max-items', '100', '--verbose')

/** Resolves when all three HSMs serve all keys, so that each key stays available on two HSMs if one fails. */
const allServe = (instance: Composition) =>
  until(
    () => keysOf(instance),
    (result) => result.status === 0 && !result.text.includes('inconsistent'),
  )

/** Waits for more signatures from each signer, and asserts that none has failed. */
const goOnSigning = async (t: ExecutionContext, signers: ReadonlyArray<Signer>, when: string): Promise<void> => {
  await moreSignatures(signers, 3)
  noneFailed(t, signers, when)
}

const longest = (signers: ReadonlyArray<Signer>): number =>
  Math.round(Math.max(...signers.map((signer) => signer.longestMillis())))

/** Scenarios put their name into the labels of their keys. */
const OF_SCENARIOS = /^(az-outage|tamper)-/

test.serial(
  'under docker compose, signing survives killed, partitioned and faulty zones and a restart of all NATS servers',
  async (t) => {
    t.timeout(1_200_000)
    const instance = await startComposition(t)
    if (instance === undefined) return
    const programs = systemPrograms(t, instance)
    if (programs === undefined) return
    await awsReadsTheAuditLog(t, instance)
    const aws = requireTool(t, 'aws')
    if (aws !== undefined) await losesAndRegains(t, aws, instance)
    await programs.asUser('--keypairgen', '--key-type', 'EC:prime256v1', '--label', 'pair', '--id', '01', '--private')
    await signsAndVerifies(t, instance, programs)
    await signsInAnotherContainer(t, instance)
    const labels = ['pair', 'pair', 'application', 'application', 'tool', 'tool']
    const makeAnother = async (label: string): Promise<void> => {
      await makeKey(t, instance, label)
      labels.push(label)
    }
    await makeAnother('before')

    const wire = await wireSigners(t, instance, 2)
    const tool = await pkcs11ToolSigner(instance, programs)
    const signers = [...wire, tool]
    t.teardown(async () => void (await Promise.all(signers.map((signer) => signer.stop()))))
    await moreSignatures(signers, 2)
    await instance.killZone('us-east-1a')
    await goOnSigning(t, signers, 'us-east-1a killed')
    t.log(`longest signature when a zone was killed: ${longest(wire)} ms`)
    await makeAnother('us-east-1a is dead')
    await instance.startZone('us-east-1a')
    await agreement(instance, 3)
    await allServe(instance)

    await instance.cutZone('us-east-1b')
    await goOnSigning(t, signers, 'us-east-1b cut off')
    t.log(`longest signature when a zone was cut off: ${longest(wire)} ms`)
    await makeAnother('us-east-1b is cut off')
    const digests = new Set((await hsmsOf(instance)).map(({ digest }) => digest))
    t.true(digests.size > 1 && !digests.has(undefined), 'the operator sees what the network does not')
    await instance.joinZone('us-east-1b')
    await agreement(instance, 3)
    await goOnSigning(t, signers, 'us-east-1b was back')
    await allServe(instance)
    await tool.stop()

    await chaosByHand(t, instance, wire)
    labels.push('us-east-1c is of no use')
    await allServe(instance)

    const servers = ZONES.map((zone) => container(`nats-${zone}`))
    await instance.docker('kill', ...servers)
    await instance.docker('start', ...servers)
    await moreSignatures(wire, 3)
    // Calls time out after ten seconds without NATS. A key is unavailable while only one HSM has reconnected.
    const expected = new Set(['CKR_DEVICE_ERROR', 'CKR_FUNCTION_FAILED'])
    for (const signer of wire)
      t.deepEqual(
        signer.failures().filter((failure) => !expected.has(failure)),
        [],
      )
    await allServe(instance)
    await makeAnother('NATS was away')
    await Promise.all(wire.map((signer) => signer.stop()))

    await agreement(instance, 3)
    await scenarios(t, instance)
    await agreement(instance, 3)
    const keys = dataOf<KeyList>(await keysOf(instance))
    const listed = keys.matched_keys
      .map(({ attributes }) => attributes.label)
      .filter((label) => label !== '' && !OF_SCENARIOS.test(label))
    t.deepEqual(listed.toSorted(), labels.toSorted())
    await signsAndVerifies(t, instance, programs)
    const { same, compared, logs } = await instance.asked<VerifyOutput>('replay', '--verify')
    t.true(same && compared)
    t.is(logs.filter(({ log }) => log.startsWith('hsm-')).length, 4, 'of three HSMs, and of the one that was replaced')
    const audit = await until(
      () => instance.hsmlab('audit', 'verify'),
      (result) => result.status === 0 && (result.text.match(/complete and unaltered/g)?.length ?? 0) >= 3,
    )
    t.is(audit.status, 0, audit.text)
    const refused = await instance.hsmlab('down')
    t.not(refused.status, 0)
    t.regex(refused.text, /docker compose -p \S+ down/)

    await instance.compose('down', '--timeout', '10')
    t.is((await instance.hsmlab('replay', '--verify')).status, 0, 'its logs lie as in any data folder')
    t.is((await instance.hsmlab('audit', 'verify')).status, 0)
  },
)

type Loss = Readonly<{ pausesMillis: ReadonlyArray<number>; returnsMillis: ReadonlyArray<number>; failed: number }>

const millisText = (values: ReadonlyArray<number>): string => `${values.map(Math.round).join(', ')} ms`

test.serial('bench --docker measures the loss and the return of each zone, and no signature fails', async (t) => {
  t.timeout(900_000)
  const instance = await startComposition(t)
  if (instance === undefined) return
  const args = [bin('hsmlab'), 'bench', '--docker', '--quick', '--json', '--data', instance.data]
  // The benchmark may exceed the timeout of `run`.
  const { stdout } = await execute(NODE, args, { env: instance.dockerd.env, timeout: 600_000 })
  const { zoneLoss, zoneCut } = JSON.parse(stdout) as Readonly<{ zoneLoss: Loss; zoneCut: Loss }>
  for (const [how, { pausesMillis, returnsMillis, failed }] of Object.entries({
    killed: zoneLoss,
    'cut off': zoneCut,
  })) {
    const calls = `${millisText(pausesMillis)}; at its return ${millisText(returnsMillis)}`
    finding(t, `compose: the longest signature while a zone is ${how}: ${calls}`)
    t.is(returnsMillis.length, ZONES.length)
    t.is(failed, 0)
  }
})
