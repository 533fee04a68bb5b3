import { generateKeyPairSync, verify } from 'node:crypto'
import { readFile, writeFile } from 'node:fs/promises'
import test from 'ava'
import { PIN } from '../support/instance.ts'
import { systemPrograms } from '../support/pkcs11.ts'
import { shareInstance } from '../support/shared-instance.ts'
import { hasTools, toolOf } from '../support/tools.ts'

const sharedInstance = shareInstance(test, { args: ['--strict', '--mode', 'NON_FIPS'] })
const MODULE = 'libhsmlab_pkcs11.so'
const AWS_SLOT = '0x2000000000000001'

test.serial("both modules list AWS's slot number, and hsmlab's module then refuses 1", async (t) => {
  for (const module of [MODULE, 'p11-kit-client.so'] as const) {
    const programs = systemPrograms(t, await sharedInstance(), module)
    if (programs === undefined) return
    t.true((await programs.succeeds('--list-slots')).text.includes(`(${AWS_SLOT})`))
    await programs.asUser('--slot', AWS_SLOT, '--list-objects')
    if (module === MODULE) t.regex((await programs.tool('--slot', '1', '--list-objects')).text, /CKR_SLOT_ID_INVALID/)
  }
})

test.serial('the profile warns about a program that opens slot 1 without listing the slots', async (t) => {
  if (!hasTools(t, 'python3', MODULE)) return
  const program = `import ctypes as c, os
library, word = c.CDLL(os.environ["HSMLAB_PKCS11_MODULE"]), c.c_ulong
assert library.C_Initialize(None) == library.C_OpenSession(word(1), word(6), None, None, c.byref(word())) == 0`
  const { hsmlab } = await sharedInstance()
  const { text } = await hsmlab('run', '--strict', '--profile', '--', toolOf(t, 'python3'), '-c', program)
  t.regex(text, /without\s+calling\s+C_GetSlotList/)
})

test.serial('outside FIPS mode, an imported RSA-1024 key signs, and refuses a hash that does not fit', async (t) => {
  const instance = await sharedInstance()
  const programs = systemPrograms(t, instance, MODULE)
  if (programs === undefined) return
  const { publicKey, privateKey } = generateKeyPairSync('rsa', { modulusLength: 1024 })
  const [key, signature] = [instance.file('key.pem'), instance.file('signature')]
  await writeFile(key, privateKey.export({ type: 'pkcs8', format: 'pem' }))
  await programs.asUser('--write-object', key, '--type', 'privkey', '--usage-sign', '--usage-decrypt')
  await programs.asUser('--sign', '-m', 'SHA256-RSA-PKCS', '-i', key, '-o', signature)
  t.true(verify('sha256', await readFile(key), publicKey, await readFile(signature)))
  const oaep = ['--decrypt', '-m', 'RSA-PKCS-OAEP', '--hash-algorithm', 'SHA512', '-i', signature]
  await programs.tool('--login', '--pin', PIN, ...oaep)
  t.regex((await instance.hsmlab('why')).text, /CKR_ENCRYPTED_DATA_INVALID/)
})
