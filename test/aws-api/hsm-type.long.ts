import { setTimeout as after } from 'node:timers/promises'
import type { Cluster } from '@aws-sdk/client-cloudhsm-v2'
import test from 'ava'
import { connectProgram } from '@hsmlab/scenario/program'
import { activeCluster, type Bench, onBench } from '../support/bench.ts'
import { moreSignatures, noneFailed } from '../support/cluster.ts'
import { until } from '../support/until.ts'
import { ADMIN, PIN, USER1 } from '../support/instance.ts'
import { wireSigners } from '../support/signers.ts'
import { CREATE_USER1, hsm1Cluster, ZONES } from './hsm-type-setup.ts'

/** Version 1 of the CLI prints epoch seconds, version 2 ISO 8601. */
const millisOf = (time: Date | string | number = 0) =>
  typeof time === 'number' ? time * 1000 : new Date(time).getTime()
const typesOf = ({ Hsms = [] }: Cluster) => new Set(Hsms.map((hsm) => hsm.HsmType))

const modify = ({ aws }: Bench, clusterId: string, hsmType: string) =>
  aws('modify-cluster', '--cluster-id', clusterId, '--hsm-type', hsmType)

const addresses = ({ Hsms = [] }: Cluster) =>
  Hsms.map(({ EniId, EniIp, AvailabilityZone }) => `${AvailabilityZone} ${EniId} ${EniIp}`).sort()

/** Generates token keys and session keys until `isOver`, and returns the results. */
const writer = async ({ ready }: Bench, isOver: () => boolean) => {
  const program = await connectProgram(ready.pkcs11Socket)
  const session = await program.openSession()
  await program.login(session, PIN)
  const outcomes = { token: new Set<string>(), session: new Set<string>() }
  const make = async (CKA_TOKEN: boolean): Promise<string> => {
    try {
      await program.generateAes(session, { CKA_TOKEN })
      return 'made'
    } catch (cause) {
      return (cause as Error).message
    }
  }
  while (!isOver()) {
    outcomes.token.add(await make(true))
    outcomes.session.add(await make(false))
    await after(20)
  }
  program.close()
  return outcomes
}

test.serial(
  'programs keep signing while the AWS CLI changes hsm1.medium to hsm2m.medium and rolls the change back',
  onBench(async (t, bench) => {
    const { cloudhsmCli, describe } = bench
    const clusterId = await hsm1Cluster(t, bench)
    const before = await describe(clusterId)
    t.is(before.HsmType, 'hsm1.medium')
    const signers = await wireSigners(t, bench, 3)
    t.teardown(async () => void (await Promise.all(signers.map((signer) => signer.stop()))))
    await moreSignatures(signers, 20)

    let isOver = false
    t.teardown(() => void (isOver = true))
    const written = writer(bench, () => isOver)
    const changed = await modify(bench, clusterId, 'hsm2m.medium')
    t.is(changed.status, 0, changed.text)
    t.is((JSON.parse(changed.stdout.toString()) as { Cluster: Cluster }).Cluster.State, 'MODIFY_IN_PROGRESS')
    const after = await until(
      () => describe(clusterId),
      ({ State }) => State === 'ACTIVE',
    )
    isOver = true
    const { token, session } = await written
    t.true(token.has('C_GenerateKey: CKR_FUNCTION_FAILED'), [...token].join())
    t.true(session.has('made'))

    t.is(after.HsmType, 'hsm2m.medium')
    t.deepEqual(typesOf(after), new Set(['hsm2m.medium']))
    t.deepEqual(addresses(after), addresses(before))
    t.false(after.Hsms?.some(({ HsmId }) => before.Hsms?.some((hsm) => hsm.HsmId === HsmId)))
    t.true(millisOf(after.HsmTypeRollbackExpiration) > Date.now() + 23 * 3_600_000)
    await moreSignatures(signers, 20)
    noneFailed(t, signers, 'during the change')

    // The rollback loses the keys that are generated now.
    const label = ['--label', 'late', '--key-length-bytes', '32']
    const late = await cloudhsmCli(USER1, 'key', 'generate-symmetric', 'aes', ...label)
    t.is(late.status, 0, late.text)
    t.is((await modify(bench, clusterId, 'hsm1.medium')).status, 0)
    const back = await until(
      () => describe(clusterId),
      ({ State }) => State === 'ACTIVE',
    )
    t.is(back.HsmType, 'hsm1.medium')
    t.is(back.HsmTypeRollbackExpiration, undefined)
    t.deepEqual(addresses(back), addresses(before))
    const found = await cloudhsmCli(USER1, 'key', 'list', '--filter', 'attr.label=late')
    t.regex(found.text, /"total_key_count": 0/)
    await moreSignatures(signers, 20)
    noneFailed(t, signers, 'on the way back')
  }, '--allow-hsm1'),
)

test.serial(
  'keys stay available while two HSMs change type, and a rollback needs the backup',
  onBench(async (t, bench) => {
    const { cloudhsmCli, describe } = bench
    const clusterId = await activeCluster(bench, 'hsm1.medium', ZONES.slice(0, 2))
    t.is((await cloudhsmCli(ADMIN, ...CREATE_USER1)).status, 0)
    const label = ['--label', 'kept', '--key-length-bytes', '32']
    t.is((await cloudhsmCli(USER1, 'key', 'generate-symmetric', 'aes', ...label)).status, 0)
    // Only one HSM serves while the other is replaced, and the availability check refuses `key list` then.
    t.is((await bench.configure('configure-cli', '--disable-key-availability-check')).status, 0)
    t.is((await modify(bench, clusterId, 'hsm2m.medium')).status, 0)
    const state = async () => (await describe(clusterId)).State
    let looks = 0
    do {
      const found = await cloudhsmCli(USER1, 'key', 'list', '--filter', 'attr.label=kept')
      t.is(found.status, 0, found.text)
      t.regex(found.text, /"total_key_count": 1/)
      looks += 1
    } while ((await state()) !== 'ACTIVE')
    t.true(looks > 0)

    const shown = await bench.aws('describe-backups', '--filters', `clusterIds=${clusterId}`)
    const { Backups } = JSON.parse(shown.stdout.toString()) as { Backups: ReadonlyArray<{ BackupId: string }> }
    for (const { BackupId } of Backups) t.is((await bench.aws('delete-backup', '--backup-id', BackupId)).status, 0)
    const back = await modify(bench, clusterId, 'hsm1.medium')
    t.not(back.status, 0)
    t.regex(back.text, /cannot be rolled back to hsm1\.medium\. The backup backup-\w+ is not available/)
    t.is(await state(), 'ACTIVE')
  }, '--allow-hsm1'),
)
