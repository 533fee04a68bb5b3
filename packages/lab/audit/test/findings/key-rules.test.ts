import test from 'ava'
import { type InnerTemplate, toTemplateText } from '@hsmlab/domain/hsm'
import type { HsmKeyFacts } from '../../src/findings/facts.ts'
import { evaluateFacts } from '../../src/findings/evaluate-facts.ts'
import { findingsSarif } from '../../src/findings/sarif.ts'
import { factsWith, keyFacts } from '../support/facts.ts'
import { CLUSTER } from '../support/memory-logs.ts'

const NO_USES = { CKA_ENCRYPT: false, CKA_DECRYPT: false, CKA_SIGN: false, CKA_VERIFY: false, CKA_EXTRACTABLE: false }
const TRUSTED = { ...NO_USES, CKA_WRAP: true, CKA_TRUSTED: true }
const GUARDED = keyFacts(9, 'guarded', { mutable: { CKA_WRAP_WITH_TRUSTED: true } })

const namesOf = (keys: ReadonlyArray<HsmKeyFacts>, keyManagers?: ReadonlyArray<string>): ReadonlyArray<string> =>
  evaluateFacts(factsWith(keys), { keyManagers }).findings.map(({ rule, subject }) => `${rule}/${subject.name}`)

test('an unwrap template protects only if it keeps keys unextractable, or sensitive and for trusted keys', (t) => {
  const under = (template: InnerTemplate) =>
    namesOf([
      GUARDED,
      keyFacts(1, 'vault', {
        mutable: { ...TRUSTED, CKA_UNWRAP: true, CKA_UNWRAP_TEMPLATE: toTemplateText(template) },
      }),
    ])
  t.deepEqual(under({ CKA_EXTRACTABLE: false }), [])
  t.deepEqual(under({ CKA_WRAP_WITH_TRUSTED: true, CKA_SENSITIVE: true }), [])
  t.deepEqual(under({ CKA_WRAP_WITH_TRUSTED: true }), ['extractable-through-trusted-key/guarded'])
})

test('an unsafe trusted key exposes no key that its wrap template excludes', (t) => {
  const CKA_WRAP_TEMPLATE = toTemplateText({ CKA_KEY_TYPE: 'CKK_RSA' })
  const vault = keyFacts(1, 'vault', { mutable: { ...TRUSTED, CKA_DECRYPT: true, CKA_WRAP_TEMPLATE } })
  t.deepEqual(namesOf([GUARDED, vault]), ['trusted-key-with-other-uses/vault'])
})

test('a trusted public key is evaluated by the attributes of its private key', (t) => {
  const half = { fixed: { CKA_CLASS: 'CKO_PUBLIC_KEY' }, mutable: { ...TRUSTED, CKA_EXTRACTABLE: true } } as const
  const pairWith = (CKA_DECRYPT: boolean) => [
    GUARDED,
    keyFacts(1, 'public', { ...half, otherHalf: 2 }),
    keyFacts(2, 'private', { fixed: { CKA_CLASS: 'CKO_PRIVATE_KEY' }, mutable: { ...NO_USES, CKA_DECRYPT } }),
  ]
  const through = 'extractable-through-trusted-key/guarded'
  t.deepEqual(namesOf(pairWith(false)), [])
  t.deepEqual(namesOf(pairWith(true)), [through, 'trusted-key-with-other-uses/public'])
  t.deepEqual(namesOf([GUARDED, keyFacts(1, 'public', { ...half, origin: 'import' })]), [
    through,
    'trusted-key-not-generated/public',
  ])
})

test('when key managers are specified, no other user counts as a key manager', (t) => {
  const keys = [keyFacts(1, 'vault', { mutable: TRUSTED })]
  t.regex(evaluateFacts(factsWith(keys)).notes.join(), /^Taken as key managers.*: user1\./)
  t.deepEqual(namesOf(keys, ['user1']), [])
  t.deepEqual(namesOf(keys, ['keeper']), ['trusted-key-of-application/vault'])
})

test('a wrap stays a finding when its unsafe trusted key is deleted', (t) => {
  const wrapped = { ...GUARDED, exports: [{ atMicros: 20, clusterId: CLUSTER, handle: 2, under: 1 }] }
  const vault = (CKA_DECRYPT: boolean) =>
    keyFacts(1, 'vault', { isDeleted: true, mutable: { ...TRUSTED, CKA_DECRYPT } })
  t.deepEqual(namesOf([wrapped, vault(false)]), [])
  t.deepEqual(namesOf([wrapped, vault(true)]), ['exported-key/guarded'])
})

test('an unextractable copy of an extractable key is reported as once extractable', (t) => {
  const copy = keyFacts(1, 'copy', { origin: 'copy', fixed: { CKA_NEVER_EXTRACTABLE: false }, mutable: NO_USES })
  t.deepEqual(namesOf([copy]), ['once-extractable-key/copy'])
})

test("a fix depends on the HSM type, the key's quorum and the number of clusters", (t) => {
  const findingOf = (...facts: Parameters<typeof factsWith>) => evaluateFacts(factsWith(...facts)).findings[0]
  const onHsm1 = findingOf([keyFacts(1, 'plain')], { hsmType: 'hsm1.medium', isOnlyOne: false })
  t.regex(onHsm1?.mend.commands.join() ?? '', /--name wrap-with-trusted --value true --cluster-id cluster-aaaaaaaaaaa$/)
  const approved = findingOf([keyFacts(1, 'plain', { fixed: { quorum: { manage: 2, use: 2 } } })])
  t.is(approved?.severity, 'medium')
  t.regex(approved?.mend.commands.join() ?? '', /--approval approval\.json$/)
  t.like(findingOf([keyFacts(1, 'plain', { mutable: { CKA_MODIFIABLE: false } })]), { mend: { needsNewKey: true } })
})

test('a pair counts as used when its public key was used', (t) => {
  const pair = (isUsed: boolean) => [
    keyFacts(1, 'public', {
      fixed: { CKA_CLASS: 'CKO_PUBLIC_KEY' },
      otherHalf: 2,
      ...(!isUsed && { lastUse: undefined }),
    }),
    keyFacts(2, 'private', {
      fixed: { CKA_CLASS: 'CKO_PRIVATE_KEY' },
      mutable: NO_USES,
      otherHalf: 1,
      lastUse: undefined,
    }),
  ]
  t.deepEqual(namesOf(pair(true)), [])
  t.deepEqual(namesOf(pair(false)), ['unused-key/private'])
})

type Result = Readonly<{ message: { text: string }; partialFingerprints: object }>

const resultsOf = (keys: ReadonlyArray<HsmKeyFacts>): ReadonlyArray<Result> => {
  const log = findingsSarif(evaluateFacts(factsWith(keys)), { version: '1.0.0', uri: 'hsmlab.yaml' })
  return (log as Readonly<{ runs: [{ results: ReadonlyArray<Result> }] }>).runs[0].results
}

test('SARIF fingerprints ignore handles, and differ for keys with the same label', (t) => {
  const fingerprintsOf = (first: number) =>
    resultsOf([keyFacts(first, 'twin'), keyFacts(first + 1, 'twin')]).map(
      ({ partialFingerprints }) => partialFingerprints,
    )
  const [one, other] = fingerprintsOf(1)
  t.deepEqual(fingerprintsOf(7), [one, other])
  t.notDeepEqual(one, other)
})

test('a label cannot inject a link or a placeholder into SARIF', (t) => {
  const [result] = resultsOf([keyFacts(1, String.raw`\[a](b){0}`)])
  t.true(result?.message.text.startsWith(String.raw`The key \\\[a\](b){{0}} can`))
})

test('a SARIF result has a rule of its own severity, and the usual severity keeps the rule id', (t) => {
  const sealed = keyFacts(2, 'sealed', { mutable: { CKA_EXTRACTABLE: false }, fixed: { CKA_NEVER_EXTRACTABLE: false } })
  const report = evaluateFacts({ ...factsWith([keyFacts(1, 'loose'), sealed]), aheadMicros: 86_400e6 })
  type Run = Readonly<{
    results: ReadonlyArray<Readonly<{ ruleId: string; ruleIndex: number }>>
    tool: Readonly<{ driver: Readonly<{ rules: ReadonlyArray<object> }> }>
  }>
  const sarif = findingsSarif(report, { version: '1.0.0', uri: 'a' }) as Readonly<{ runs: readonly [Run] }>
  const [{ results, tool }] = sarif.runs
  t.like(
    results.map(({ ruleId, ruleIndex }) => [ruleId, tool.driver.rules[ruleIndex]]),
    [
      ['extractable-key', { id: 'extractable-key', properties: { 'security-severity': '8.0' } }],
      ['once-extractable-key.low', { id: 'once-extractable-key.low', properties: { 'security-severity': '2.0' } }],
    ],
  )
  t.regex(JSON.stringify(sarif), /clock was moved forward/)
})
