import type { AvailabilityZone } from '@hsmlab/domain'
import type { Metric } from '@hsmlab/ports'
import { type HsmDescription, isRunning, limitSharesOf } from '@hsmlab/protocol'

/** The metrics of the HSMs in one zone. */
export const hsmNodeMetrics = (
  availabilityZone: AvailabilityZone,
  hsms: ReadonlyArray<HsmDescription>,
): ReadonlyArray<Metric> => {
  const ofEach = (
    name: string,
    type: 'counter' | 'gauge',
    help: string,
    valueOf: (hsm: HsmDescription) => number | undefined,
    reporting: ReadonlyArray<HsmDescription> = hsms.filter(isRunning),
  ): Metric => ({
    name,
    type,
    help,
    samples: reporting.flatMap((hsm) => {
      const value = valueOf(hsm)
      const labels = { cluster_id: hsm.clusterId ?? '', hsm_id: hsm.hsmId, availability_zone: availabilityZone }
      return value === undefined ? [] : [{ labels, value }]
    }),
  })
  return [
    ofEach(
      'hsmlab_hsm_serving',
      'gauge',
      '1 while the HSM serves clients.',
      ({ condition }) => Number(condition === 'serving'),
      hsms,
    ),
    ofEach(
      'hsmlab_hsm_requests_total',
      'counter',
      'Client requests that the HSM has answered.',
      ({ served }) => served,
    ),
    ofEach('hsmlab_hsm_log_records', 'gauge', "Records on the HSM's log.", ({ position }) => position),
    ofEach('hsmlab_hsm_users', 'gauge', 'Users on the HSM.', ({ users }) => users),
    ofEach('hsmlab_hsm_token_keys', 'gauge', 'Token keys on the HSM.', ({ keys }) => keys),
    ofEach('hsmlab_hsm_session_keys', 'gauge', 'Session keys on the HSM.', ({ sessionKeys }) => sessionKeys),
    ofEach('hsmlab_hsm_sessions', 'gauge', 'Client sessions on the HSM.', ({ sessions }) => sessions),
    ofEach(
      'hsmlab_hsm_key_handles_ratio',
      'gauge',
      'Share of its key handles that the HSM has used.',
      (hsm) => limitSharesOf(hsm)['key-handles'],
    ),
    ofEach(
      'hsmlab_hsm_deleted_keys_ratio',
      'gauge',
      'Share of their room in a backup that deleted keys take.',
      (hsm) => limitSharesOf(hsm)['deleted-keys'],
    ),
  ]
}
