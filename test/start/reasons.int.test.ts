import { mkdir, rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import test from 'ava'
import { type Programs, systemPrograms } from '../support/pkcs11.ts'
import { type Instance, USER1 } from '../support/instance.ts'
import { shareInstance } from '../support/shared-instance.ts'

/** Clients must report the cause of a failure whenever hsmlab knows it. The last test stops the shared instance. */
const sharedInstance = shareInstance(test, { permanent: true })

const listSlots = async ({ tool }: Programs): Promise<string> => (await tool('--list-slots')).text

const listKeys = async ({ cloudhsmCli }: Instance): Promise<string> => (await cloudhsmCli(USER1, 'key', 'list')).text

test.serial('the PKCS#11 module reports why a 1024-bit RSA key is rejected', async (t) => {
  const instance = await sharedInstance()
  const programs = systemPrograms(t, instance, 'libhsmlab_pkcs11.so')
  if (programs === undefined) return
  t.notRegex(await listSlots(programs), /libhsmlab_pkcs11:/, 'nothing is wrong')

  const small = await programs.command('openssl', 'genrsa', '-out', instance.file('small.pem'), '1024')
  t.is(small.status, 0, small.text)
  const [from, to] = [instance.file('small.pem'), instance.file('small.der')]
  await programs.command('openssl', 'rsa', '-in', from, '-pubout', '-outform', 'DER', '-out', to)
  const taken = await programs.tool('-l', '-p', USER1.pin, '--write-object', to, '--type', 'pubkey', '--private')
  t.regex(taken.text, /libhsmlab_pkcs11: The RSA key has a modulus of 1024 bits/)
})

test.serial('clients report a damaged settings file with its line', async (t) => {
  const instance = await sharedInstance()
  const programs = systemPrograms(t, instance, 'libhsmlab_pkcs11.so')
  if (programs === undefined) return
  const etc = join(instance.data, 'etc')
  await mkdir(etc, { recursive: true })
  for (const tool of ['pkcs11', 'cli']) await writeFile(join(etc, `cloudhsm-${tool}.cfg`), '{\n  "clusters": [\n')
  t.regex(await listSlots(programs), /The settings of the client cannot be used: cloudhsm-pkcs11\.cfg:\d+: /)
  t.regex(await listKeys(instance), /The settings of the client cannot be used: cloudhsm-cli\.cfg:\d+: /)
  await rm(etc, { recursive: true })
  t.notRegex(await listSlots(programs), /libhsmlab_pkcs11:/, 'all is well again')
})

test.serial('clients report that hsmlab is not running', async (t) => {
  const instance = await sharedInstance()
  const programs = systemPrograms(t, instance, 'libhsmlab_pkcs11.so')
  if (programs === undefined) return
  await instance.stop()
  t.regex(await listSlots(programs), /libhsmlab_pkcs11: no hsmlab answers/)
  t.regex(await listKeys(instance), /hsmlab is not running on/)
})
