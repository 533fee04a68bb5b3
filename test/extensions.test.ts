import test from 'ava'
import type { ClientOptions } from '@hsmlab/client'
import { type Extension, EXTENSIONS } from '@hsmlab/ports'
import { filesUnder, read } from './support/repository.ts'

/** `hsmlab run --profile` must report every call that succeeds only in hsmlab. test/leniencies.test.ts covers those of `--strict`. */

/** The extensions that the profile reports for a setting, or why it reports none. */
type Verdict =
  | ReadonlyArray<Extension>
  | 'AWS has it too'
  | 'the profile reports its leniencies'
  | 'it only refuses more'
  | 'it changes only times and rates'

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
  '--no-strict': 'the profile reports its leniencies',
  '--allow-rule': 'the profile reports its leniencies',
  '--iam': 'it only refuses more',
  '--time-scale': 'it changes only times and rates',
  '--capacity': 'it changes only times and rates',
  '--hsm-quota': ['hsm-quota'],
  '--allow-hsm1': ['hsm1-cluster'],
  '--backup-day': 'it changes only times and rates',
}

test('every option that changes the simulated AWS has a verdict', (t) => {
  const [table = ''] = /\| Behaviour of the simulated AWS[^]*?\n\n/.exec(read('docs/appendix/commands.md')) ?? []
  t.deepEqual(
    [...table.matchAll(/^\| `(--[\w-]+)/gm)].map(([, flag]) => flag),
    Object.keys(BEHAVIOUR_OPTIONS),
  )
})

test('every extension is reported somewhere, and is in the manual', (t) => {
  const verdicts = [CLIENT_OPTIONS, BEHAVIOUR_OPTIONS].flatMap((table) => Object.values<Verdict>(table))
  const names = verdicts.flatMap((verdict) => (typeof verdict === 'string' ? [] : verdict))
  const sources = ['services/client-proxy', 'packages/hsm/pkcs11-server', 'services/region']
    .flatMap((name) => filesUnder(`${name}/src`))
    .map(read)
  for (const name of new Set([...names, ...EXTENSIONS])) {
    const report = new RegExp(`(?:noteExtension\\(|byCopySwitch\\(session, )'${name}'`)
    t.true(sources.some((text) => report.test(text)) && read('docs/appendix/explore.md').includes(`\`${name}\``), name)
  }
})
