import test from 'ava'
import { rejection } from '@hsmlab/pkcs11'
import { virtualClock } from '@hsmlab/ports/memory'
import { openCounts } from '../src/key-uses/open-counts.ts'

test('a failed use is marked as an outage or a denial only if its code does not say so', (t) => {
  const counts = openCounts(virtualClock(), () => undefined)
  const count = counts.of({ clusterId: 'cluster-aaaaaaaaaaa', user: 'user1', program: 'signer' })
  const denied = rejection('CKR_FUNCTION_FAILED', 'No.')
  const lost = rejection('CKR_DEVICE_ERROR', 'No.')
  const withoutCertificate = { ...lost, reasonCode: 'no-hsm-reachable' } as const
  for (const failure of [denied, { ...denied, component: 'hsm' } as const, lost, withoutCertificate])
    count('sign', 7, failure)
  t.deepEqual(
    counts.take().counts.map(({ refusal }) => refusal?.isOutage),
    [undefined, true, undefined, false],
  )
})
