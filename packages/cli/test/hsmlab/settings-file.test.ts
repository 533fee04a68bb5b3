import { homedir } from 'node:os'
import { join } from 'node:path'
import { Command, Option } from 'commander'
import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { dataFolderIn, readLimits, readSettings } from '../../src/hsmlab/settings-file.ts'
import { wholeNumber } from '../../src/hsmlab/program/context.ts'

const OPTIONS = new Command()
  .option('--port <N>', '', wholeNumber(0, 65_535), 4580)
  .option('--empty', '')
  .option('--copy-object', '')
  .option('--no-copy-object', '')
  .option('--no-console', '')
  .option('--iam <FILE>', '')
  .option('--client-account <N>', '')
  .option('--nats <URL>', '', (text, before: ReadonlyArray<string>) => [...before, text], [])
  .addOption(new Option('--log-level <LEVEL>').choices(['debug', 'info'])).options

const read = (source: string) => readSettings('/home/you/hsmlab.yaml', source, OPTIONS)
const problems = (source: string): string => {
  const settings = read(source)
  return E.isLeft(settings) ? settings.left.replaceAll('/home/you/', '') : 'nothing'
}

test('settings are converted to option values and command-line arguments', (t) => {
  const settings = read(`# what we test with
port: 4581
empty: true
iam: policies/iam.json
client-account: 012345678901
nats: [nats://a, nats://b]
log-level: debug
`)
  if (E.isLeft(settings)) return t.fail(settings.left)
  t.deepEqual(
    settings.right.map(({ value }) => value),
    [4581, true, '/home/you/policies/iam.json', '012345678901', ['nats://a', 'nats://b'], 'debug'],
  )
  t.deepEqual(
    settings.right.flatMap(({ args }) => args),
    [
      '--port=4581',
      '--empty',
      '--iam=/home/you/policies/iam.json',
      '--client-account=012345678901',
      '--nats=nats://a',
      '--nats=nats://b',
      '--log-level=debug',
    ],
  )
  t.deepEqual(read(''), E.right([]))
  t.deepEqual(read('empty: false'), E.right([]))
})

test("false selects the opposite option, and a configure tool's spelling gets a suggestion", (t) => {
  t.like(read('copy-object: false'), { right: [{ value: false, args: ['--no-copy-object'] }] })
  t.like(read('no-copy-object: false'), { right: [{ value: true, args: ['--copy-object'] }] })
  t.like(read('no-console: true'), { right: [{ value: false, args: ['--no-console'] }] })
  t.regex(problems('enable_copy_object: true'), /did you mean copy-object\?/)
  t.regex(problems('disable-copy-object: true'), /did you mean no-copy-object\?/)
})

test('each invalid setting is reported with its line and a suggestion', (t) => {
  t.is(
    problems('port: 4581\nprot: 1\nloglevel: debug\nshoes: 3\n'),
    `hsmlab.yaml:2: there is no setting 'prot'; did you mean port?
hsmlab.yaml:3: there is no setting 'loglevel'; did you mean log-level?
hsmlab.yaml:4: there is no setting 'shoes'`,
  )
  t.is(problems('port: high'), 'hsmlab.yaml:1: port: A whole number from 0 to 65535.')
  t.is(problems('\nlog-level: loud'), 'hsmlab.yaml:2: log-level: Allowed choices are debug, info.')
  t.is(problems('empty: 1'), 'hsmlab.yaml:1: empty: True or false.')
  t.is(problems('port: [1, 2]'), 'hsmlab.yaml:1: port: Give exactly one value after the colon.')
  t.is(problems('port:'), 'hsmlab.yaml:1: port: Give exactly one value after the colon.')
  t.is(problems('nats: {a: b}'), 'hsmlab.yaml:1: nats: Give a value, or a list of values.')
  t.is(problems('port 4581'), 'hsmlab.yaml:1: lines such as "port: 4581" are expected')
  t.regex(problems('port: 1\nport: 2'), /^hsmlab\.yaml:2: 'port' is set twice/)
})

test('no-break spaces, yes and quoted numbers are accepted', (t) => {
  t.like(read('port:\u{a0}"4590"\nempty: yes\niam: iam.json\u{a0}\ncopy-object: off'), {
    right: [{ value: 4590 }, { value: true }, { value: '/home/you/iam.json' }, { value: false }],
  })
})

test('typographic quotes and variables are refused instead of becoming a folder name', (t) => {
  t.regex(problems('iam: “iam.json”'), /^hsmlab\.yaml:1: iam: Use straight quotation marks/)
  for (const path of ['$LAB/iam.json', 'a/${LAB}/b', '$HOME/$LAB', 'a/%LAB%', '$HOMES']) {
    t.regex(problems(`iam: ${path}`), /^hsmlab\.yaml:1: iam: hsmlab does not expand/, path)
    t.like(dataFolderIn('/home/you/hsmlab.yaml', `data: ${path}`), { _tag: 'Left' })
  }
})

test('a leading ~ or $HOME expands to the home folder in every path', (t) => {
  const paths = {
    '~/lab': join(homedir(), 'lab'),
    '$HOME/lab': join(homedir(), 'lab'),
    '${HOME}/lab': join(homedir(), 'lab'),
    '~': homedir(),
    '"~"': homedir(),
    '~lab': '/home/you/~lab',
    './~/lab': '/home/you/~/lab',
  }
  for (const [written, path] of Object.entries(paths)) {
    t.like(read(`iam: ${written}`), { right: [{ value: path }] })
    t.like(dataFolderIn('/home/you/hsmlab.yaml', `data: ${written}`), { right: path })
  }
})

test('limits are a map or a list, and the other settings ignore even invalid ones', (t) => {
  const limitsIn = (source: string) => {
    const limits = readLimits('hsmlab.yaml', source)
    return E.isLeft(limits) ? limits.left : limits.right.map(({ limit }) => `${limit.name}=${limit.max}`).join(' ')
  }
  for (const source of ["max:\n  warnings: 0\n  kms:*: '0.5'", "max: [warnings=0, 'kms:*=0.5']"])
    t.is(limitsIn(source), 'warnings=0 kms:*=0.5')
  t.is(limitsIn('port: 1'), '')
  for (const value of ['\n  warnings: none', '\n  warnings: -1', '\n  warnings:', '\n  - 3']) {
    t.regex(limitsIn(`max:${value}`), /^hsmlab\.yaml:2: max: A name and a number/)
    t.is(problems(`max:${value}`), 'nothing')
  }
})
