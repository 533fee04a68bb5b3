import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import { CKR, nameOf } from '@hsmlab/pkcs11'
import { makeFolder, native } from '../support/native.ts'
import { BAD_PARAMETER, BAD_VALUE, FUNCTIONS, MEMBERS, type Outcome, type Row } from '../support/pointer-table.ts'
import { type Build, houseFor, linesOf, withRig } from './build.ts'

type FunctionDeclaration = Readonly<{ name: string; isSupported: boolean; parameters: ReadonlyArray<string> }>
/** `outcome.isActive` applies only when `isNull` is true. */
type Case = Readonly<{ row: Row; call: string; outcome: Outcome; isNull: boolean }>

const POINTER = /<[^>]+>/g
const header = (): string => readFileSync(join(native, 'pkcs11.h'), 'utf8')
const isPointer = (parameter: string): boolean => /\*|CK_NOTIFY/.test(parameter)

const declaredFunctions = (): ReadonlyArray<FunctionDeclaration> =>
  [...header().matchAll(/(YES|NO)\((C_\w+), \(([^)]*)\)\)/g)].map(([, support, name = '', parameters = '']) => ({
    name,
    isSupported: support === 'YES',
    parameters: parameters.split(','),
  }))

const declaredMembers = (): ReadonlyArray<string> =>
  [...header().matchAll(/typedef struct \{([^}]*)\}\s*(\w+);/g)].flatMap(([, members = '', name]) =>
    [...members.matchAll(/\*(\w+)/g)].map(([, member]) => `${name}.${member}`),
  )

/** The text with `value` for the pointer at `place`. */
const fill = (text: string, place = -1, value = 'NULL'): string => {
  let next = 0
  return text.replaceAll(POINTER, (pointer) => (next++ === place ? value : pointer.slice(1, -1)))
}

/** The unmodified call comes first. It shows that the other cases fail only because of the null pointer. */
const casesOf = (row: Row, text: string): ReadonlyArray<Case> => [
  { row, call: fill(text), outcome: { code: row.whole ?? 'CKR_OK' }, isNull: false },
  ...row.nulls.map((outcome, place) => ({ row, call: fill(text, place), outcome, isNull: true })),
]

/** Substitutes for a parameter that contain a null pointer. The template of C_GetAttributeValue may contain null pointers. */
const hollow = (name: string, parameter: string): ReadonlyArray<readonly [string, Outcome]> => {
  if (parameter.includes('CK_MECHANISM *')) return [['&no_parameter', BAD_PARAMETER]]
  if (!parameter.includes('CK_ATTRIBUTE *') || name === 'C_GetAttributeValue') return []
  return ['no_value', 'no_inner_template', 'no_inner_value'].map((template) => [template, BAD_VALUE])
}

const casesOfFunction = ({ name, isSupported, parameters }: FunctionDeclaration): ReadonlyArray<Case> => {
  if (!isSupported) {
    const text = `${name}(${parameters.map((each) => (isPointer(each) ? '<(void *)out>' : '1')).join(', ')})`
    const code = 'CKR_FUNCTION_NOT_SUPPORTED'
    return casesOf({ text, whole: code, nulls: parameters.filter(isPointer).map(() => ({ code })) }, text)
  }
  const row = FUNCTIONS[name]
  if (row === undefined) return []
  const text = `${name}(${row.text})`
  const inside = parameters.filter(isPointer).flatMap((parameter, place) =>
    hollow(name, parameter).map(([value, outcome]) => ({
      row,
      call: fill(text, place, value),
      outcome,
      isNull: true,
    })),
  )
  return [...casesOf(row, text), ...inside]
}

const statementOf = ({ row: { before = 'CKR_OK', kind }, call }: Case): string =>
  `MUST(${before}); report(${kind ?? 'NONE'}, p11->${call});\n`

export const pointersContract = (build: Build): void => {
  test('the table has every pointer of every function and of every structure', (t) => {
    const functions = declaredFunctions()
    t.is(functions.length, 68)
    const withPointers = functions.filter(({ isSupported, parameters }) => isSupported && parameters.some(isPointer))
    t.deepEqual(
      Object.entries(FUNCTIONS).map(([name, { text }]) => [
        name,
        text.replaceAll(POINTER, '*').split(',').map(isPointer),
      ]),
      withPointers.map(({ name, parameters }) => [name, parameters.map(isPointer)]),
    )
    t.deepEqual(Object.keys(MEMBERS), declaredMembers())
    for (const row of [...Object.values(FUNCTIONS), ...Object.values(MEMBERS).flat()]) {
      if (row !== FUNCTIONS['C_Finalize']) t.is(row.nulls.length, row.text.match(POINTER)?.length ?? 0, row.text)
    }
  })

  test(
    'each null pointer gives the return value and state that PKCS#11 specifies, creates no object, and has a reason',
    withRig(build, async (t, rig) => {
      const members = Object.values(MEMBERS).flatMap((rows) => rows.flatMap((row) => casesOf(row, row.text)))
      const cases = [...declaredFunctions().flatMap(casesOfFunction), ...members]
      const folder = makeFolder(t)
      writeFileSync(join(folder, 'cases.h'), cases.map(statementOf).join(''))
      // FIPS clusters do not support Ed25519.
      const tokenServer = await houseFor(t, rig, 'socket', 'NON_FIPS')
      const lines = await linesOf(rig, await rig.command('pointers', '-I', folder), tokenServer.env)
      t.is(lines.length, cases.length)
      // The program detects an active operation by starting another one.
      const uncheckedRefusals = tokenServer.refusals.filter((line) => !line.includes('CKR_OPERATION_ACTIVE'))
      for (const [place, { call, outcome, isNull }] of cases.entries()) {
        const [code, state, objects] = lines[place]?.split(' ') ?? []
        t.is(nameOf(CKR, Number(code)), outcome.code, call)
        if (isNull) t.deepEqual([state, objects], [outcome.isActive === true ? 'active' : 'idle', '0'], call)
        const name = call.slice(0, call.indexOf('('))
        const isOnPurpose = name === 'C_WaitForSlotEvent' || outcome.code === 'CKR_CRYPTOKI_ALREADY_INITIALIZED'
        if (outcome.code === 'CKR_OK' || isOnPurpose) continue
        const heard = uncheckedRefusals.shift() ?? ''
        t.true(heard.startsWith(`${name}: ${outcome.code}: `), `${call} was heard as ${heard}`)
        if (isNull) t.regex(heard, /: CKR_\w+: .{20}/, call)
      }
      t.deepEqual(uncheckedRefusals, [])
    }),
  )
}
