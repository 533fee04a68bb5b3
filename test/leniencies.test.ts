import test from 'ava'
import { LENIENCIES, OF_ONE_REPORT } from '@hsmlab/ports'
import { byPackageName, filesUnder, read } from './support/repository.ts'

/** `hsmlab run --profile` must report everything that works only outside strict mode. */

/** These packages set or show the mode, and decide nothing about a call. */
const PASSING_ON = /^(?:cli|explore|instance|operator|operator-api|protocol|scenario|simulation|testing|console)\//
/** The code that uses the mode as a flag, with the leniencies that it reports. */
const WITH_FLAG: Readonly<Record<string, string>> = {
  'packages/platform/ports/src/strictness.ts': 'strictnessOf',
  'packages/hsm/client/src/socket/serve-application.ts': "refuses('token-attribute')",
  'packages/cloudhsm-cli/src/cloudhsm/session.ts': 'setsToken: true',
  'packages/jce-provider/java/hsmlab/client/Hsm.java': '"explicit-login"',
}

const COMMENTS_AND_TEXTS = /\/\*[^]*?\*\/|\/\/.*|'(?:[^'\\\n]|\\.)*'|"(?:[^"\\\n]|\\.)*"/g

const sources = ['packages', 'services']
  .flatMap(filesUnder)
  .filter(
    (path) =>
      /^[^/]+\/(?:src|java|native)\/.*\.(?:tsx?|java|c)$/.test(byPackageName(path)) &&
      !PASSING_ON.test(byPackageName(path)),
  )
  .map((path) => ({ path, text: read(path) }))

test('services and clients read strict mode only through Strictness, or report their leniency themselves', (t) => {
  const flagged = sources.filter(({ text }) =>
    /\b(?:strict\b(?!\()|isStrict\b)/.test(text.replaceAll(COMMENTS_AND_TEXTS, '')),
  )
  t.deepEqual(flagged.map(({ path }) => path).sort(), Object.keys(WITH_FLAG).sort())
  for (const { path, text } of flagged) t.true(text.includes(WITH_FLAG[path] ?? ''), path)
})

test('every leniency is reported somewhere', (t) => {
  const isReported = (name: string): boolean => {
    const report = new RegExp(`(?:refuses|strictRateLimit|Leniency)\\([^()]*['"]${name}['"]\\)`)
    return sources.some(({ text }) => report.test(text))
  }
  t.deepEqual(
    LENIENCIES.filter((name) => !isReported(name)),
    [],
  )
})

/** These rules delay, hide or change a result, so there is no error that could name them. */
const WITHOUT_REFUSAL = [
  'long-pin',
  'change-during-join',
  'recent-log-event',
  'idle-sessions',
  'selector-name',
  'recent-event',
]

test('every rule that refuses a request is named in its refusal', (t) => {
  const isNamed = (name: string): boolean =>
    sources.some(({ text }) =>
      new RegExp(`(?:ruleNote|RULE_NOTE|Rule|refusedBy|failed)\\(\\s*['"]${name}['"]`).test(text),
    )
  t.deepEqual(
    LENIENCIES.filter((name) => !isNamed(name)),
    WITHOUT_REFUSAL,
  )
})

test('the Java and C clients name no rule that rests on a single report, because their note cannot say so', (t) => {
  t.deepEqual(
    OF_ONE_REPORT.filter((name) => sources.some(({ text }) => text.includes(`("${name}")`))),
    [],
  )
})
