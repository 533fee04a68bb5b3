import type { Cluster, Hsm } from '@aws-sdk/client-cloudhsm-v2'
import test from 'ava'
import type { Program } from '@hsmlab/ports/programs'
import { moreSignatures, noneFailed, succeeds } from '../support/cluster.ts'
import { until } from '../support/until.ts'
import { type Instance, startInstance } from '../support/instance.ts'
import { run } from '../support/run.ts'
import { wireSigners } from '../support/signers.ts'
import { requireTool } from '../support/tools.ts'

/** The default cluster as `aws cloudhsmv2 describe-clusters` prints it. */
const described = async (aws: Program, { env, ready }: Instance): Promise<Cluster> => {
  const args = ['--endpoint-url', ready.endpoint, '--output', 'json', 'cloudhsmv2', 'describe-clusters']
  const { status, stdout, text } = await run(aws, args, { env })
  if (status !== 0) throw new Error(text)
  return (JSON.parse(stdout.toString()) as Readonly<{ Clusters: ReadonlyArray<Cluster> }>).Clusters[0] ?? {}
}

const inZone = ({ Hsms = [] }: Cluster, zone: string): Hsm | undefined =>
  Hsms.find(({ AvailabilityZone }) => AvailabilityZone === zone)

test.serial(
  'DescribeClusters shows how an HSM fails, recovers, and is replaced after tampering, while programs sign',
  async (t) => {
    const aws = requireTool(t, 'aws')
    if (aws === undefined) return
    const instance = await startInstance(t)
    const describe = () => described(aws, instance)
    const signers = await wireSigners(t, instance, 3)
    t.teardown(async () => void (await Promise.all(signers.map((signer) => signer.stop()))))
    await moreSignatures(signers, 20)
    const before = await describe()

    const killed = inZone(before, 'us-east-1a')
    await succeeds(t, instance, 'chaos', 'kill-hsm', killed?.HsmId ?? '')
    const failed = await until(describe, (cluster) => inZone(cluster, 'us-east-1a')?.State === 'DEGRADED')
    t.is(failed.State, 'DEGRADED')
    t.is(inZone(failed, 'us-east-1a')?.StateMessage, 'The HSM does not answer.')
    await succeeds(t, instance, 'chaos', 'heal')
    const healed = await until(describe, ({ State }) => State === 'ACTIVE')
    t.is(inZone(healed, 'us-east-1a')?.HsmId, killed?.HsmId, 'it comes back as itself')

    const opened = inZone(before, 'us-east-1b')
    await succeeds(t, instance, 'chaos', 'tamper', opened?.HsmId ?? '')
    const replaced = await until(describe, (cluster) => {
      const hsm = inZone(cluster, 'us-east-1b')
      return cluster.State === 'ACTIVE' && hsm?.State === 'ACTIVE' && hsm.HsmId !== opened?.HsmId
    })
    const { EniId, EniIp, SubnetId } = inZone(replaced, 'us-east-1b') ?? {}
    t.deepEqual({ EniIp, SubnetId }, { EniIp: '10.0.2.11', SubnetId: opened?.SubnetId })
    t.not(EniId, opened?.EniId)
    t.is(replaced.Hsms?.length, 3)

    // The signing programs notice only a pause.
    await moreSignatures(signers, 20)
    noneFailed(t, signers, 'while HSMs failed and were replaced')
  },
)
