import type { Call, Input, Service } from '@hsmlab/aws-front'
import type { QuotaMeter, RequestQuota } from '@hsmlab/ports'
import type { Kms } from './kms.ts'
import { ASYMMETRIC_RATE, dataKeyPairRate, OPERATION_RATES, STORE_RATE, symmetricRate } from './request-rates.ts'
import { factsOf, type SpecFacts } from './state/specs.ts'

/** AWS's guide has no quota for ML-KEM. */
const FAMILIES: Readonly<Record<SpecFacts['kind'], string | undefined>> = {
  symmetric: 'symmetric',
  hmac: 'symmetric',
  rsa: 'RSA',
  ec: 'ECC',
  ed25519: 'ECC',
  'ml-dsa': 'ML-DSA',
  'ml-kem': undefined,
}

const CRYPTOGRAPHIC = /^(?:(?:En|De|ReEn)crypt|Sign|Verify(?:Mac)?|DeriveSharedSecret|Generate.+)$/

/** The requests that a call on a multi-Region key counts as in the other Region. One CreateKey is a dry run ("Request quotas"). */
const inOtherRegion = (name: string, input: Input, account: string): ReadonlyArray<RequestQuota> => {
  const quota = (of: keyof typeof OPERATION_RATES, member: string): RequestQuota => ({
    name: of,
    perSecond: OPERATION_RATES[of],
    scope: `${account} ${String(input[member])}`,
  })
  if (name === 'ReplicateKey') return [quota('CreateKey', 'ReplicaRegion'), quota('CreateKey', 'ReplicaRegion')]
  return name === 'UpdatePrimaryRegion' ? [quota(name, 'PrimaryRegion')] : []
}

const quotasOf = ({ log }: Pick<Kms, 'log'>, name: string, input: Input, call: Call): ReadonlyArray<RequestQuota> => {
  const { account, region } = call.caller.accountRegion
  const scope = `${account} ${region}`
  const own = (OPERATION_RATES as Readonly<Partial<Record<string, number>>>)[name]
  if (own !== undefined) return [{ name, perSecond: own, scope }, ...inOtherRegion(name, input, account)]
  if (name.startsWith('GenerateDataKeyPair')) {
    const spec = String(input['KeyPairSpec'])
    return [{ name: `GenerateDataKeyPair (${spec})`, perSecond: dataKeyPairRate(spec), scope }]
  }
  // GenerateRandom has no key, and counts as symmetric.
  const key = log.state().keys.get(call.allowed?.[0]?.resource ?? '')
  const family = FAMILIES[key === undefined ? 'symmetric' : factsOf(key.spec).kind]
  if (!CRYPTOGRAPHIC.test(name) || family === undefined) return []
  const perSecond = family === 'symmetric' ? symmetricRate(region) : ASYMMETRIC_RATE
  const shared = { name: `Cryptographic operations (${family})`, perSecond, scope }
  const storeId = key?.backing?.storeId
  return storeId === undefined
    ? [shared]
    : [shared, { name: 'CloudHSM key store', perSecond: STORE_RATE, scope: storeId }]
}

/** Reports each authorized call to the meter. As on AWS, the calls that other services make for the caller count too. */
export const withQuotaMeter = (kms: Pick<Kms, 'log'>, service: Service, meter: QuotaMeter | undefined): Service => {
  if (meter === undefined) return service
  const rows = Object.entries(service.rows).map(([name, row]) => {
    const run: typeof row.run = (input, call) => {
      if (meter.isOn()) for (const quota of quotasOf(kms, name, input, call)) meter.count(quota)
      return row.run(input, call)
    }
    return [name, { ...row, run }] as const
  })
  return { ...service, rows: Object.fromEntries(rows) }
}
