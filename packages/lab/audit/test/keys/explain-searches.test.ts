import test from 'ava'
import type { EmptySearch } from '@hsmlab/operator-api'
import { explainSearches } from '../../src/keys/explain-searches.ts'
import { CLUSTER, handleIn, SECOND } from '../support/memory-logs.ts'
import {
  change,
  control,
  destroy,
  generate,
  hsm,
  logsOf,
  record,
  type Script,
  share,
  timeOf,
} from '../support/script.ts'

const KEY = handleIn(1, 1)
const { owner, mutable } = record(KEY, 'orders')
const NAMED = { CKA_LABEL: mutable.CKA_LABEL }
const OTHER_CLASS = { ...NAMED, CKA_CLASS: 'CKO_PRIVATE_KEY' }
const CREATED = generate(KEY, 'orders')
const SHARED = [CREATED, ...share(KEY, 'orders', true, 2)]
const SEARCH = { atMicros: timeOf(50), count: 1, clusterId: CLUSTER, program: 'app', templates: [NAMED] }

const CASES: ReadonlyArray<readonly [RegExp, Script, Partial<EmptySearch>, damaged?: string]> = [
  [/^not-shared .*key share .* --username bob/, [CREATED], { user: 'bob', templates: [OTHER_CLASS, NAMED] }],
  [/^not-shared .*shared now/, SHARED, { user: 'bob', atMicros: timeOf(0.5) }],
  [/^not-shared/, [...SHARED, ...share(KEY, 'orders', false, 3)], { user: 'bob', handle: KEY, templates: [{}] }],
  [/^not-logged-in/, [CREATED], {}],
  [/^not-on-hsm/, SHARED, { user: 'bob' }],
  [
    /^other-attributes .*CKA_EXTRACTABLE is false, not true/,
    [CREATED],
    { user: owner, templates: [{ ...NAMED, CKA_EXTRACTABLE: true }] },
  ],
  [
    /^other-attributes .*another CKA_CHECK_VALUE/,
    [CREATED],
    { user: owner, templates: [{ ...NAMED, CKA_CHECK_VALUE: null }] },
  ],
  [/^other-class/, [CREATED], { user: owner, templates: [OTHER_CLASS] }],
  [/^created-later/, [CREATED], { user: owner, atMicros: timeOf(-1) }],
  [/^renamed .*Search for "sales"/, [CREATED, change(KEY, 'sales', {}, 2)], { user: owner }],
  [/^deleted/, [CREATED, destroy(KEY)], { user: 'bob' }],
  [/^not-shared/, [CREATED, destroy(KEY), generate(KEY + 1, 'orders')], { user: 'bob' }],
  [
    /^lost/,
    [
      hsm('KeyGenerated', { record: record(KEY, 'orders') }, SECOND),
      control('HsmDeletionStarted', { hsmId: SECOND }),
      control('HsmDeleted', { hsmId: SECOND }),
    ],
    { user: owner },
  ],
  [/^other-cluster/, [CREATED], { user: owner, clusterId: 'cluster-bbbbbbbbbbb' }],
  [/^no-such-key/, [generate(KEY, 'sales')], { user: owner }],
  [/^unknown/, [], { user: owner }, SECOND],
]

test('an empty search gets the cause that held at its time', async (t) => {
  for (const [expected, script, search, damaged] of CASES) {
    const [found] = await explainSearches(logsOf(script, damaged), [{ ...SEARCH, ...search }])
    t.regex(`${found?.reason} ${found?.cause} ${found?.cure}`, expected)
  }
})
