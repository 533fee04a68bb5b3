import test from 'ava'
import type { ClientOptions } from '@hsmlab/client'
import { type Extension, EXTENSIONS } from '@hsmlab/ports'
import { filesUnder, read } from './support/repository.ts'

/** `hsmlab run --profile` must report every call that succeeds only in hsmlab. test/leniencies.test.ts covers those of `--strict`. */

/** The extensions that the profile reports for a setting or difference, or why it reports none. */
type Verdict =
  | ReadonlyArray<Extension>
  | 'AWS has it too'
  | 'it only refuses more'
  | 'it changes only times and rates'
  | 'it changes only responses or stored data'
  | 'no call shows whether AWS would refuse it'

const CLIENT_OPTIONS: Readonly<Record<keyof ClientOptions, Verdict>> = {
  aes_key_wrap_mapping: 'AWS has it too',
  default_retry_mode: 'AWS has it too',
  disable_key_availability_check: 'AWS has it too',
  disable_non_private_keys: 'it only refuses more',
  disable_validate_key_at_init: 'AWS has it too',
  ecdh_without_kdf: 'AWS has it too',
  enable_certificate_storage: 'AWS has it too',
  enable_clear_key_extraction_in_software: 'AWS has it too',
  enable_copy_object: ['copy-object', 'change-key'],
  enable_ecdsa_with_weak_hash: 'AWS has it too',
  enable_ecdsa_with_weak_hash_function: 'AWS has it too',
}

const BEHAVIOUR_OPTIONS: Readonly<Record<string, Verdict>> = {
  '--strict': 'it only refuses more',
  '--iam': 'it only refuses more',
  '--time-scale': 'it changes only times and rates',
  '--capacity': 'it changes only times and rates',
  '--hsm-quota': ['hsm-quota'],
  '--ml-dsa-in-fips': 'AWS has it too',
  '--allow-hsm1': ['hsm1-cluster'],
  '--backup-day': 'it changes only times and rates',
}

/** The fidelity rows on which `--strict` has no effect, by their first words. */
const ROWS: Readonly<Record<string, Verdict>> = {
  'The default VPC': 'it changes only responses or stored data',
  'An account outside': 'no call shows whether AWS would refuse it',
  'Names, ARNs and durations': 'no call shows whether AWS would refuse it',
  'Tokens of OpenID Connect': 'no call shows whether AWS would refuse it',
  '`MinimumSessionTokenSize`': 'it changes only responses or stored data',
  'An MFA code': 'no call shows whether AWS would refuse it',
  'The OpenSSL Dynamic Engine': 'no call shows whether AWS would refuse it',
  'The OpenSSL Provider': 'no call shows whether AWS would refuse it',
  'Request signatures': 'no call shows whether AWS would refuse it',
  'State transitions': 'it changes only times and rates',
  'After `cluster activate`': 'it changes only times and rates',
  'The backup for a new HSM': 'it changes only times and rates',
  'On hsm2m.medium, operations': 'no call shows whether AWS would refuse it',
  'Each HSM computes': 'it changes only times and rates',
  'A client needs the issuing': 'no call shows whether AWS would refuse it',
  'Signing, encrypting': 'it changes only responses or stored data',
  'Delivery takes': 'it changes only times and rates',
  'Keys are rotated': 'it changes only times and rates',
  'Connecting a key store': 'it changes only times and rates',
  'Data points become': 'it changes only times and rates',
  'Log files are delivered': 'it changes only times and rates',
  'The key that signs digests': 'it changes only responses or stored data',
  'Basic and advanced event': 'no call shows whether AWS would refuse it',
  'C_OpenSession needs': 'AWS has it too',
  'The AES-GCM IV': ['own-gcm-iv'],
  'The first slot has': 'no call shows whether AWS would refuse it',
  'Numbers of CKK_': 'no call shows whether AWS would refuse it',
  'Members of successful': 'it changes only responses or stored data',
  'SSE-KMS and SSE-C': 'no call shows whether AWS would refuse it',
  'Lifecycle rules move': 'it changes only responses or stored data',
  'Storage quotas': 'no call shows whether AWS would refuse it',
  'Changes wait for': 'it changes only times and rates',
  'With several clusters in': 'no call shows whether AWS would refuse it',
  'Passwords are derived': 'it changes only times and rates',
  'There is no C_CopyObject': ['copy-object'],
  'Certificate storage allows': 'it changes only times and rates',
}

test('every option that changes the simulated AWS has a verdict', (t) => {
  const [table = ''] = /\| Behaviour of the simulated AWS[^]*?\n\n/.exec(read('docs/reference/options.md')) ?? []
  t.deepEqual(
    [...table.matchAll(/^\| `(--[\w-]+)/gm)].map(([, flag]) => flag),
    Object.keys(BEHAVIOUR_OPTIONS),
  )
})

test('every difference from AWS that remains in strict mode has a verdict', (t) => {
  const rows = filesUnder('docs/reference/fidelity')
    .flatMap((page) => read(page).split('\n'))
    .filter((line) => line.includes('`--strict` changes nothing: '))
  const starts = Object.keys(ROWS)
  t.deepEqual(rows.map((row) => starts.find((start) => row.startsWith(`| ${start}`)) ?? row).sort(), starts.sort())
})

test('every extension has a source, is reported somewhere, and is in the manual', (t) => {
  const verdicts = [CLIENT_OPTIONS, BEHAVIOUR_OPTIONS, ROWS].flatMap((table) => Object.values<Verdict>(table))
  const names = verdicts.flatMap((verdict) => (typeof verdict === 'string' ? [] : verdict))
  t.deepEqual([...new Set(names)].sort(), EXTENSIONS.toSorted())
  const sources = ['pkcs11-server', 'region'].flatMap((name) => filesUnder(`packages/${name}/src`)).map(read)
  for (const name of EXTENSIONS) {
    const report = new RegExp(`(?:noteExtension\\(|byCopySwitch\\(session, )'${name}'`)
    t.true(sources.some((text) => report.test(text)) && read('docs/reference/profile.md').includes(`\`${name}\``), name)
  }
})
