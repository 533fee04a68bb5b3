import test, { type ExecutionContext } from 'ava'
import { type Extension, LENIENT } from '@hsmlab/ports'
import type { CryptokiSettings } from '../src/index.ts'
import { attribute, code, done, generateAes, program, text } from './support/program.ts'

const noting = async (t: ExecutionContext, settings: Partial<CryptokiSettings>) => {
  const noted: Extension[] = []
  const strictness = { ...LENIENT, noteExtension: (name: Extension) => void noted.push(name) }
  const { p11, session } = await program(t, { ...settings, strictness })
  return { p11, session, noted, key: await generateAes(t, p11, session) }
}

test('a successful copy or change of a key is an extension, except for the JCE provider', async (t) => {
  for (const isJce of [false, true]) {
    const { p11, session, key, noted } = await noting(t, { copyObject: true, isJce })
    t.is(await code(p11.C_CopyObject(session, 0, [])), 'CKR_OBJECT_HANDLE_INVALID')
    await done(t, p11.C_CopyObject(session, key, []))
    await done(t, p11.C_SetAttributeValue(session, key, [attribute('CKA_ID', text('alias'))]))
    t.deepEqual(noted, isJce ? [] : ['copy-object', 'change-key'])
  }
})
