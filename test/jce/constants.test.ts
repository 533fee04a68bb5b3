import { readdirSync, readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import test from 'ava'
import { HSM_PORT, SETTINGS } from '@hsmlab/client'
import { JCE_VERSION } from '@hsmlab/jce-provider'
import * as pkcs11 from '@hsmlab/pkcs11'
import * as wire from '@hsmlab/pkcs11-server/p11-kit'
import { root } from '../support/repository.ts'

/** The jar duplicates the PKCS#11 and wire protocol constants. These tests read its sources, so they need no JDK. */

const FOLDER = join(root, 'packages/jce-provider/java')
const SOURCES = new Map(
  readdirSync(FOLDER, { recursive: true, encoding: 'utf8' })
    .filter((path) => path.endsWith('.java'))
    .map((path) => [basename(path, '.java'), readFileSync(join(FOLDER, path), 'utf8')]),
)
const sourceOf = (name: string): string => SOURCES.get(name) ?? ''

/** The constants of a class, as source text. */
const constantsOf = (name: string): Readonly<Record<string, string>> =>
  Object.fromEntries(
    [...sourceOf(name).matchAll(/static final \S+ (\w+) =\s+([^;]+);/g)].map(([, key = '', value = '']) => [
      key,
      value,
    ]),
  )

const numberOf = (literal = ''): number => Number(literal.replace(/L$/, '').replaceAll('_', ''))

const { CKA, CKD, CKF, CKG, CKK, CKM, CKO, CKP, CKR, CKS, CKU, CKZ } = pkcs11
const KNOWN: ReadonlyMap<string, unknown> = new Map(
  [pkcs11, wire, CKA, CKD, CKF, CKG, CKK, CKM, CKO, CKP, CKR, CKS, CKU, CKZ].flatMap((table) => Object.entries(table)),
)

for (const [name, prefix] of [
  ['Pkcs11', ''],
  ['Code', 'CKR_'],
] as const) {
  test(`each constant in ${name}.java matches hsmlab's`, (t) => {
    const constants = Object.entries(constantsOf(name))
    t.is(constants.length, sourceOf(name).split(' = ').length - 1)
    for (const [key, literal] of constants) t.is<unknown, unknown>(numberOf(literal), KNOWN.get(prefix + key), key)
  })
}

test('no other class defines a PKCS#11 constant', (t) => {
  const others = [...SOURCES].filter(([name]) => name !== 'Pkcs11' && name !== 'Code')
  const ownNumber = /\bCK[A-Z]_\w+ = \d|final long(?:\[\])? (?!serialVersionUID)\w+ = \{?\s*\d|0x[\da-f]{3}/
  // 0xfeff is the byte order mark.
  const found = others.filter(([, source]) => ownNumber.test(source.replaceAll('0xfeff', '')))
  t.deepEqual(
    found.map(([name]) => name),
    [],
  )
})

test("each call number matches hsmlab's", (t) => {
  const numbers = new Map(Object.entries(wire.CALLS).map(([name, { number }]) => [name.slice(2).toUpperCase(), number]))
  numbers.set('REPORT', wire.REPORT)
  const calls = [...sourceOf('Call').matchAll(/^ {2}([A-Z_]+)\((\d+)\)/gm)]
  t.true(calls.length > 0)
  for (const [, name = '', number] of calls)
    t.is<unknown, unknown>(Number(number), numbers.get(name.replaceAll('_', '')), name)
  t.is(numberOf(constantsOf('Request')['JOINED']), wire.FIRST_JOINED)
})

test("the greeting byte and the parameter formats match hsmlab's", (t) => {
  t.is(numberOf(constantsOf('Connection')['GREETING']), wire.MODULE_GENERATION)
  t.true(constantsOf('Hsm')['HANDSHAKE']?.startsWith(`"${Buffer.from(wire.HANDSHAKE).toString()}"`))
  t.deepEqual(
    /enum Form \{ (.*) \}/.exec(sourceOf('Mechanism'))?.[1]?.split(', '),
    wire.FORMS.map(([tag]) => tag.toUpperCase().replaceAll('-', '_')),
  )
  const { COUNTER_FIELD, BYTES_FIELD } = constantsOf('Mechanism')
  t.deepEqual([wire.FIELD_TAGS[numberOf(COUNTER_FIELD)], wire.FIELD_TAGS[numberOf(BYTES_FIELD)]], ['counter', 'bytes'])
  const { SERVICES, OTHER_SERVICE } = constantsOf('Reports')
  t.deepEqual<unknown, unknown>(
    [...`${SERVICES} ${OTHER_SERVICE}`.matchAll(/"(\w+)"/g)].map(([, name]) => name),
    wire.JAVA_SERVICES,
  )
})

test("the port, the setting names and the version in the jar's name match hsmlab's", (t) => {
  for (const name of ['Settings', 'CloudHsmServer']) t.is(numberOf(constantsOf(name)['PORT']), HSM_PORT, name)
  const settings = new Set(Object.values(SETTINGS).flat())
  const named = [...SOURCES.values()].flatMap((source) => source.match(/(?<=")[a-z]+(?:_[a-z]+)+(?=")/g) ?? [])
  t.true(named.includes('hsm_ca_file'))
  t.deepEqual(
    named.filter((name) => !settings.has(name)),
    [],
  )
  t.is(constantsOf('CloudHsmProvider')['VERSION'], `"${JCE_VERSION}"`)
})
