import test from 'ava'
import { couldHit, type HarmedCall } from '../src/index.ts'
import { faultsOf } from './support/faulty-services.ts'

const aws = (name: string, code: string, component?: HarmedCall['component']): HarmedCall => ({
  isAws: true,
  name,
  code,
  component,
})
const CALLS: Record<string, HarmedCall> = {
  sign: { isAws: false, name: 'C_Sign', code: 'CKR_DEVICE_ERROR' },
  start: { isAws: false, name: 'login', code: 'CKR_GENERAL_ERROR', component: 'client-proxy' },
  standard: aws('kms:ImportKeyMaterial', 'ExpiredImportTokenException'),
  store: aws('s3:GetObject', 'KMS.KMSInvalidStateException', 'hsm'),
  expired: aws('s3:GetObject', 'ExpiredToken'),
  clusters: aws('cloudhsm:DescribeClusters', 'CloudHsmInternalFailureException'),
  logs: aws('logs:GetLogEvents', 'ServiceUnavailableException'),
}
const zone = 'us-east-1a'

for (const [written, expected] of [
  [{ fault: 'kill-az', zone }, 'sign start store'],
  [{ fault: 'disk-full', place: 'hsm-aaaaaaaaaaa' }, 'sign start store'],
  [{ fault: 'backup' }, 'sign start store'],
  [{ fault: 'kill-service', service: 'controller' }, 'clusters'],
  [{ fault: 'pause-service', service: 'audit' }, 'logs'],
  [{ fault: 'pause-service', service: 'proxy' }, 'sign start'],
  [{ fault: 'disk-full', place: 'region' }, 'standard store expired clusters logs'],
  [{ fault: 'kill-service', service: 'nats' }, 'sign start store clusters logs'],
  [{ fault: 'cut', places: zone }, 'sign start store'],
  [{ fault: 'cut', places: 'region' }, 'store clusters logs'],
  [{ fault: 'cut', places: 'proxy', oneWay: true }, 'sign start'],
  [{ fault: 'cut', places: zone, from: 'region', oneWay: true }, 'store'],
  [{ fault: 'cut', places: zone, from: 'us-east-1b' }, ''],
  [{ fault: 'loss', places: 'proxy', from: 'controller', percent: 50 }, ''],
  [{ fault: 'slow-join' }, 'clusters'],
  [{ fault: 'key-sync-delay' }, 'sign start'],
  [{ fault: 'mass-start' }, 'start'],
  [{ fault: 'lose-login' }, 'sign'],
  [{ fault: 'short-session' }, 'expired'],
  [{ fault: 'feed-down' }, 'logs'],
] as const)
  test(`${Object.values(written).join(' ')} can hit only these calls: ${expected || 'none'}`, (t) => {
    const { faults } = faultsOf(written)
    const hit = Object.entries(CALLS).filter(([, call]) => faults.some((fault) => couldHit(fault, call)))
    t.is(hit.map(([name]) => name).join(' '), expected)
  })
