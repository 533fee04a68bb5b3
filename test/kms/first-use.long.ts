import { setTimeout as after } from 'node:timers/promises'
import { KMS } from '@aws-sdk/client-kms'
import test from 'ava'
import type { HsmId } from '@hsmlab/domain'
import { type Fault, faultArguments, type FaultName, FAULTS } from '@hsmlab/operator-api'
import { startCluster } from '@hsmlab/testing'
import { casesOf } from '../reset/fault-cases.ts'
import { until } from '../support/until.ts'

const FAULT_MILLIS_MAX = 2500
/** These keys are created at their first use. */
const ALIASES = ['alias/hsmlab', 'alias/aws/s3']

/** Work that a fault has delayed keeps its delay when the fault is healed. */
const shortened = (fault: Fault): Fault =>
  JSON.parse(
    JSON.stringify(fault)
      .replaceAll('60000', fault.fault === 'short-session' ? '2000' : '500')
      .replaceAll('"60s"', '"1s"')
      .replace('"kbit":1', '"kbit":100'),
  ) as Fault

test('no fault during their first use leaves the ready-made keys broken, or kmsuser inconsistent', async (t) => {
  const cluster = await startCluster()
  t.teardown(cluster.stop)
  const { endpoint, region } = cluster
  const kms = new KMS({
    endpoint,
    region,
    credentials: { accessKeyId: '000000000000', secretAccessKey: 'any' },
    maxAttempts: 1,
  })
  const use = (): Promise<string> =>
    Promise.all(ALIASES.map((KeyId) => kms.describeKey({ KeyId })))
      .then(() => kms.generateDataKey({ KeyId: 'alias/hsmlab', KeySpec: 'AES_256' }))
      .then(() => 'works', String)
  const coverage = async (): Promise<string> => JSON.stringify(await (await cluster.login()).listUsers())
  const hsm = (await cluster.status()).clusters[0]?.hsms[0]?.hsmId as HsmId
  await cluster.checkpoint()
  for (const fault of Object.keys(FAULTS)
    .flatMap((name) => casesOf(name as FaultName, hsm))
    .map(shortened)) {
    t.log(faultArguments(fault))
    // Faults of separate processes are refused here. The simulation crashes KMS itself.
    await cluster.inject(fault).catch((error: unknown) => t.regex(String(error), /NotPossibleHere/))
    await Promise.race([use(), after(FAULT_MILLIS_MAX)])
    await cluster.heal()
    await until(use, (result) => result === 'works')
    t.regex(
      await until(
        () => coverage().catch(() => 'inconsistent'),
        (users) => !users.includes('inconsistent'),
      ),
      /kmsuser/,
    )
    await cluster.reset()
  }
})
