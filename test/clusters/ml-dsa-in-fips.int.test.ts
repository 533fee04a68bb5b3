import test from 'ava'
import { startInstance, USER1 } from '../support/instance.ts'

const MAKE = ['key', 'generate-asymmetric-pair', 'ml-dsa', '--mldsa-algorithm', 'ML-DSA-65']
const LABELS = ['--public-label', 'new', '--private-label', 'new']

test.serial('HSMs in FIPS mode generate ML-DSA keys only with --ml-dsa-in-fips', async (t) => {
  const usual = await startInstance(t)
  const refused = await usual.cloudhsmCli(USER1, ...MAKE, ...LABELS)
  t.is(refused.status, 1, refused.text)
  const newer = await startInstance(t, { args: ['--ml-dsa-in-fips'] })
  const made = await newer.cloudhsmCli(USER1, ...MAKE, ...LABELS)
  t.is(made.status, 0, made.text)
})
