import { setTimeout as after } from 'node:timers/promises'
import type { ExecutionContext } from 'ava'
import type { Program } from '@hsmlab/ports/programs'
import { moreSignatures } from './cluster.ts'
import type { Home, Arguments } from './instance.ts'
import { run } from './run.ts'
import { wireSigners } from './signers.ts'

/** The default subnet of us-east-1a in account 000000000000. Its id follows from account, Region and zone. */
export const SUBNET = 'subnet-000000000000487d1'
/** Packets are dropped at most this long after a rule is revoked. */
export const CUT_MILLIS_MAX = 1000

type Instance = Home & Readonly<{ env: NodeJS.ProcessEnv; ready: Readonly<{ endpoint: string; pkcs11Socket: string }> }>

/** Runs the AWS CLI against an instance's endpoint. Throws if a command fails. */
export const awsOf =
  (command: Program, { env, ready }: Pick<Instance, 'env' | 'ready'>) =>
  async <A>(...args: Arguments): Promise<A> => {
    const result = await run(command, ['--endpoint-url', ready.endpoint, '--output', 'json', ...args], { env })
    if (result.status !== 0) throw new Error(result.text)
    return JSON.parse(result.stdout.toString()) as A
  }

export type ClusterList = Readonly<{ Clusters: ReadonlyArray<Readonly<{ SecurityGroup: string; VpcId: string }>> }>

/**
 * Revokes the rule of the cluster's security group, and asserts that signing stops and `chaos heal` does not restore it. Then runs
 * `meanwhile`, authorizes the rule again, and asserts that signing resumes.
 */
export const losesAndRegains = async (
  t: ExecutionContext,
  command: Program,
  instance: Instance,
  meanwhile: () => Promise<unknown> = async () => undefined,
): Promise<void> => {
  const aws = awsOf(command, instance)
  const signers = await wireSigners(t, instance, 2)
  const signed = (): number => signers.reduce((sum, signer) => sum + signer.count(), 0)
  await moreSignatures(signers, 20)

  const { Clusters } = await aws<ClusterList>('cloudhsmv2', 'describe-clusters')
  const group = Clusters[0]?.SecurityGroup ?? ''
  const rule = ['--group-id', group, '--protocol', 'tcp', '--port', '2223-2225', '--source-group', group]
  await aws('ec2', 'revoke-security-group-ingress', ...rule)
  await after(CUT_MILLIS_MAX)
  const before = signed()
  t.deepEqual(await instance.asked('chaos', 'list'), { active: [] }, 'a rule is no fault')
  await instance.asked('chaos', 'heal')
  await meanwhile()
  await after(CUT_MILLIS_MAX)
  t.is(signed(), before, 'nothing passes a second after the rule is gone')

  await aws('ec2', 'authorize-security-group-ingress', ...rule)
  await moreSignatures(signers, 20)
  t.true(signed() > before)
  // Packets were dropped instead of rejected, so calls block and time out after ten seconds at the earliest.
  const failures = signers.flatMap((signer) => signer.failures())
  t.deepEqual(
    failures.filter((failure) => !failure.includes('CKR_DEVICE_ERROR')),
    [],
  )
  for (const signer of signers) await signer.stop()
}
