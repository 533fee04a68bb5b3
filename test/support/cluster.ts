import { CloudHSMV2Client, CreateHsmCommand, DeleteHsmCommand } from '@aws-sdk/client-cloudhsm-v2'
import type { ExecutionContext } from 'ava'
import type { HsmStatus } from '@hsmlab/operator-api'
import { until } from './until.ts'
import { type Home, type Running, USER1, type Arguments } from './instance.ts'
import type { Signer } from './signers.ts'

/** The HSMs of the default cluster, from `hsmlab status`. */
export const hsmsOf = async (home: Home): Promise<ReadonlyArray<HsmStatus>> =>
  (await home.status()).clusters[0]?.hsms ?? []

/** Waits until `status` shows `count` ACTIVE HSMs with the same key digest. Returns the elapsed milliseconds. */
export const agreement = async (home: Home, count: number): Promise<number> => {
  const begin = performance.now()
  await until(
    () => hsmsOf(home),
    (hsms) =>
      hsms.filter(({ digest, state }) => digest !== undefined && state === 'ACTIVE').length === count &&
      new Set(hsms.map(({ digest }) => digest)).size === 1,
  )
  return performance.now() - begin
}

/** Resolves when each signer has attempted `more` further signatures. */
export const moreSignatures = async (signers: ReadonlyArray<Signer>, more: number): Promise<void> => {
  const before = signers.map((signer) => signer.count())
  await until(
    async () => signers.map((signer) => signer.count() + signer.failures().length),
    (counts) => counts.every((count, i) => count >= (before[i] ?? 0) + more),
  )
}

export const noneFailed = (t: ExecutionContext, signers: ReadonlyArray<Signer>, when: string): void => {
  for (const signer of signers) t.deepEqual(signer.failures(), [], `${signer.name}, ${when}`)
}

/** Runs `hsmlab …`, and asserts that it succeeds. */
export const succeeds = async (t: ExecutionContext, { hsmlab }: Home, ...args: Arguments): Promise<void> => {
  const { status, text } = await hsmlab(...args)
  t.is(status, 0, text)
}

/** Kills a zone, and waits until the client proxy has noticed it, so that no later call goes to its HSM. A login waits for all HSMs. */
export const loseZone = async (t: ExecutionContext, home: Home, zone: string): Promise<void> => {
  await succeeds(t, home, 'chaos', 'kill-az', zone)
  const { status, text } = await home.cloudhsmCli(USER1, 'key', 'list')
  t.is(status, 0, text)
}

const ATTEMPTS = 3

/** Generates an AES token key for user1 with `cloudhsm-cli`. If its HSM is lost, it searches for the key and then tries again. */
export const makeKey = async (t: ExecutionContext, { cloudhsmCli }: Home, label: string): Promise<void> => {
  const args = ['key', 'generate-symmetric', 'aes', '--label', label, '--key-length-bytes', '32']
  let created = await cloudhsmCli(USER1, ...args)
  for (
    let attempt = 1;
    attempt < ATTEMPTS && created.status !== 0 && created.text.includes('the device was lost');
    attempt += 1
  ) {
    const { text } = await cloudhsmCli(USER1, 'key', 'list', '--filter', `attr.label=${label}`)
    if (/"total_key_count": [1-9]/.test(text)) return
    created = await cloudhsmCli(USER1, ...args)
  }
  t.is(created.status, 0, created.text)
}

/** Deletes an HSM through the AWS endpoint, and creates another in its zone. Resolves when the HSMs have converged. */
export const replaceHsm = async (
  t: ExecutionContext,
  instance: Home & Pick<Running, 'ready'>,
  hsm: HsmStatus | undefined,
): Promise<void> => {
  const credentials = { accessKeyId: '000000000000', secretAccessKey: 'anything' }
  const aws = new CloudHSMV2Client({ endpoint: instance.ready.endpoint, region: 'us-east-1', credentials })
  t.teardown(() => aws.destroy())
  const ClusterId = instance.ready.clusters[0]?.clusterId ?? ''
  const count = (await hsmsOf(instance)).length
  await aws.send(new DeleteHsmCommand({ ClusterId, HsmId: hsm?.hsmId ?? '' }))
  await until(
    () => hsmsOf(instance),
    (hsms) => hsms.length === count - 1,
  )
  await aws.send(new CreateHsmCommand({ ClusterId, AvailabilityZone: hsm?.availabilityZone ?? '' }))
  await agreement(instance, count)
}
