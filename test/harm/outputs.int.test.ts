import { mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { checkOutputs, OUTPUT_KINDS, type OutputKind } from '@hsmlab/adapter-node/local'
import { NODE } from '@hsmlab/ports/programs'
import { bin } from '../support/instance.ts'
import { makeKey } from '../support/make-key.ts'
import { root } from '../support/repository.ts'
import { run } from '../support/run.ts'
import { shareInstance } from '../support/shared-instance.ts'
import { OUTPUT_CASES } from './outputs.ts'

const MINE = 'my own file\n'
const KINDS = Object.keys(OUTPUT_KINDS) as ReadonlyArray<OutputKind>

/** One AWS call without a retry, so that a search has a finding. */
const CALL = `const { KMS } = require(${JSON.stringify(join(root, 'node_modules/@aws-sdk/client-kms'))})
new KMS({ maxAttempts: 1, endpoint: process.env.AWS_ENDPOINT_URL ?? process.exit(2) }).listKeys({})`
const RANDOM = 'name: mine\nduration: 2s\ntimeline: [{ at: 0s, random: [latency], every: 1s }]\n'

const shared = shareInstance(test, { permanent: true })

const allIncidentsButOne = (): ReadonlyArray<string> =>
  readdirSync(join(root, 'chaos'))
    .filter((name) => name.endsWith('.yaml') && /^incident:/m.test(readFileSync(join(root, 'chaos', name), 'utf8')))
    .map((name) => name.replace('.yaml', ''))
    .filter((name) => name !== 'one-hsm-left')
    .flatMap((name) => ['--skip', name])

const emptyFolder = async (name: string) => {
  const { file, env } = await shared()
  const cwd = file(name)
  mkdirSync(cwd)
  const hsmlab = (line: string) => {
    const args = line.split(' ').flatMap((each) => (each === 'INCIDENTS' ? allIncidentsButOne() : each))
    return run(NODE, [bin('hsmlab'), ...args], { cwd, env })
  }
  const files = () => readdirSync(cwd).filter((each) => statSync(join(cwd, each)).isFile())
  return { hsmlab, files, at: (each: string) => join(cwd, each) }
}

const kindsOf = async (path: string): Promise<ReadonlyArray<OutputKind>> => {
  const results = await Promise.all(KINDS.map((kind) => checkOutputs([[path, kind]])))
  return KINDS.filter((_, index) => E.isRight(results[index] ?? E.left('')))
}

test.serial.before(async (t) => {
  const instance = await shared()
  await makeKey(t, instance, 'k')
  writeFileSync(instance.file('call.cjs'), CALL)
  writeFileSync(instance.file('random.yaml'), RANDOM)
})

for (const [index, { args, files: written }] of OUTPUT_CASES.entries()) {
  test.serial(`${args} replaces only its own kind of output`, async (t) => {
    const { hsmlab, files, at } = await emptyFolder(`case-${index}`)
    const refusals = new Map<string, string>()
    for (const name of written) {
      writeFileSync(at(name), MINE)
      const { status, text } = await hsmlab(args)
      t.not(status, 0, text)
      t.deepEqual([readdirSync(at('.')), readFileSync(at(name), 'utf8')], [[name], MINE], text)
      refusals.set(name, text.replaceAll(/\s+/g, ' '))
      rmSync(at(name))
    }
    const { text } = await hsmlab(args)
    t.deepEqual(
      files()
        .filter((name) => !name.startsWith('explore-'))
        .toSorted(),
      written.toSorted(),
      text,
    )
    // Each file is of one kind only, and that is the kind which the command would replace.
    for (const name of written) {
      const expected = KINDS.filter((kind) =>
        refusals.get(name)?.includes(`${name} exists, and is not ${OUTPUT_KINDS[kind][0]} of hsmlab`),
      )
      t.is(expected.length, 1, refusals.get(name))
      t.deepEqual(await kindsOf(at(name)), expected, name)
    }
  })
}

test.serial("a search gives its scenario another name if the user's file has it", async (t) => {
  const { hsmlab, files, at } = await emptyFolder('search')
  const search = () => hsmlab('chaos explore --empty --only error --report . -- node ../call.cjs')
  const { text } = await search()
  const [first = t.fail(text)] = files().filter((name) => name.endsWith('.yaml'))
  t.deepEqual(await kindsOf(at(first)), ['search-scenario'])
  writeFileSync(at(first), MINE)
  const second = first.replace('.yaml', '-2.yaml')
  t.true((await search()).text.includes(second))
  t.deepEqual([readFileSync(at(first), 'utf8'), await kindsOf(at(second))], [MINE, ['search-scenario']])
})

test.serial('the default audit reports of different periods have different names', async (t) => {
  const { hsmlab, files } = await emptyFolder('periods')
  const periods = ['', ' --from 1s', ' --key k', ' --key k --from 1s', ' --key k --to 1s']
  for (const period of ['', ...periods]) t.is((await hsmlab(`audit report${period}`)).status, 0, period)
  t.is(files().filter((name) => name.endsWith('.html')).length, periods.length, String(files()))
})

test.serial('the saved state and the bundle of release 1.0.0 can be replaced by their own kind', async (t) => {
  const released = (name: string) => kindsOf(join(root, 'test/released', name))
  t.deepEqual([await released('1.0.0.hsmlab'), await released('1.0.0-bundle.json')], [['saved-state'], ['bundle']])
})

test.serial('two outputs of a command cannot share a path', async (t) => {
  const { hsmlab, files } = await emptyFolder('shared-path')
  const { status, text } = await hsmlab('chaos run ../random.yaml --fresh --html r --junit ./r')
  t.deepEqual([status, files()], [2, []])
  t.regex(text, /r cannot be both/)
})
