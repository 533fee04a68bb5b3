import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { ExecutionContext } from 'ava'
import { CKR } from '@hsmlab/pkcs11'
import { succeeds } from '../support/cluster.ts'
import { loadGenerator } from '../support/load.ts'
import { until } from '../support/until.ts'
import { type Instance, USER1 } from '../support/instance.ts'

export const THREADS = 24
export const MILLIS = 2000
/** From "AWS CloudHSM performance information". */
const P256_PER_SECOND = 1500

const KEY = ['key', 'generate-asymmetric-pair', 'ec', '--curve', 'prime256v1', '--public-label', 'p11-bench']

/** Kills two of the three zones, so that the remaining HSM takes the whole load. */
export const undersizedCluster = async <A extends Instance>(t: ExecutionContext, instance: A) => {
  const unchecked = await instance.configure('configure-pkcs11', '--disable-key-availability-check')
  t.is(unchecked.status, 0, unchecked.text)
  const created = await instance.cloudhsmCli(
    USER1,
    ...KEY,
    '--private-label',
    'p11-bench',
    '--private-attributes',
    'sign=true',
  )
  t.is(created.status, 0, created.text)
  for (const zone of ['us-east-1a', 'us-east-1b']) await succeeds(t, instance, 'chaos', 'kill-az', zone)
  return { instance, load: await loadGenerator(t, instance) }
}

/** Searches the instance's log file, or the client proxy's if that is a separate process. */
export const wasThrottled = async ({ data }: Instance, log = 'hsmlab.log'): Promise<boolean> =>
  (await readFile(join(data, log), 'utf8')).includes('Received error response code from Server. Response Code: 187')

/** Signs until the remaining HSM throttles. */
export const throttles = async (t: ExecutionContext, instance: Instance, log?: string): Promise<void> => {
  const { load } = await undersizedCluster(t, instance)
  if (load === undefined) return
  // On a busy machine, the threads may be slower than the HSM for a while.
  const { perSecond, failed, firstFailure } = await until(
    async () => ({ ...(await load(THREADS, MILLIS)), throttled: await wasThrottled(instance, log) }),
    ({ throttled }) => throttled,
  )
  t.log(`${perSecond} signatures a second, ${failed} throttled to the end`)
  t.true(perSecond > 0 && perSecond < P256_PER_SECOND * 1.1, `${perSecond} a second`)
  if (failed > 0) t.is(firstFailure, CKR.CKR_FUNCTION_FAILED)
}
