import type { SeriesId } from './metric.ts'

/** A metric that AWS publishes. */
export type AwsMetric = Readonly<{
  /** Its valid sets of dimensions. */
  dimensions: ReadonlyArray<ReadonlyArray<string>>
  /** What a sample holds. */
  meaning?: string
  /** Why hsmlab has no data for it. */
  absent?: string
}>

export const CLOUDHSM_NAMESPACE = 'AWS/CloudHSM'
export const KMS_NAMESPACE = 'AWS/KMS'

/** HsmSessionCount may include this many connections of AWS's own health checks. */
export const MONITORING_SESSIONS = 2

/** AWS's guide groups the metrics "by region" without naming a dimension. Grafana's CloudWatch plug-in lists `Region`. */
const OF_HSMS: AwsMetric = { dimensions: [['ClusterId'], ['ClusterId', 'HsmId'], ['Region'], []] }
const OF_HSM1: AwsMetric = { ...OF_HSMS, absent: 'AWS publishes it for hsm1.medium only, and hsmlab not at all' }

const STORE_CALL = ['CustomKeyStoreId', 'KmsOperation', 'KeySpec']
const external = (...dimensions: ReadonlyArray<string>): AwsMetric => ({
  dimensions: [dimensions],
  absent: 'It belongs to external key stores, which hsmlab does not have',
})

/**
 * By namespace and name: "Getting CloudWatch metrics for AWS CloudHSM" (AWS CloudHSM User Guide), and "Monitor KMS keys with Amazon
 * CloudWatch" (AWS KMS Developer Guide).
 */
export const AWS_METRICS: ReadonlyMap<string, ReadonlyMap<string, AwsMetric>> = new Map([
  [
    CLOUDHSM_NAMESPACE,
    new Map([
      ['HsmUnhealthy', { ...OF_HSMS, meaning: '1 if the HSM was unhealthy in this minute, otherwise 0' }],
      ['HsmKeysSessionOccupied', { ...OF_HSMS, meaning: 'The number of session keys' }],
      ['HsmKeysTokenOccupied', { ...OF_HSMS, meaning: 'The number of token keys' }],
      [
        'HsmSessionCount',
        { ...OF_HSMS, meaning: `The number of client sessions. Strict mode adds ${MONITORING_SESSIONS}` },
      ],
      ['HsmUsersAvailable', { ...OF_HSMS, meaning: 'The number of users that can still be created' }],
      ['HsmUsersMax', OF_HSM1],
      ['HsmTemperature', OF_HSM1],
      ['HsmSslCtxsOccupied', OF_HSM1],
      ['InterfaceEth2OctetsInput', OF_HSM1],
      ['InterfaceEth2OctetsOutput', OF_HSM1],
    ]),
  ],
  [
    KMS_NAMESPACE,
    new Map<string, AwsMetric>([
      [
        'SuccessfulRequest',
        {
          dimensions: [
            ['KeyArn', 'Operation'],
            ['SourceKeyArn', 'DestinationKeyArn', 'Operation'],
          ],
          meaning: '1 for each successful cryptographic call',
        },
      ],
      [
        'SecondsUntilKeyMaterialExpiration',
        { dimensions: [['KeyId']], meaning: 'The time left for the imported material that expires first' },
      ],
      ['CloudHSMKeyStoreThrottle', { dimensions: [STORE_CALL], meaning: '1 for each throttled call' }],
      ['ExternalKeyStoreThrottle', external(...STORE_CALL)],
      ['XksProxyLatency', external(...STORE_CALL, 'XksOperation')],
      ['XksProxyErrors', external(...STORE_CALL, 'XksOperation', 'ErrorType', 'ExceptionName')],
      ['XksExternalKeyManagerStates', external('CustomKeyStoreId', 'XksExternalKeyManagerState')],
      ['XksProxyCertificateDaysToExpire', external('CustomKeyStoreId', 'CertificateName')],
      ['XksProxyCredentialAge', external('CustomKeyStoreId')],
    ]),
  ],
])

/** AWS documents no unit for the metrics of CloudHSM. They are stored with None, and Dynatrace's reference says Count, so both match. */
export const matchesUnit = (
  { namespace, unit }: Pick<SeriesId, 'namespace' | 'unit'>,
  wanted: string | undefined,
): boolean => wanted === undefined || wanted === unit || (namespace === CLOUDHSM_NAMESPACE && wanted === 'Count')
