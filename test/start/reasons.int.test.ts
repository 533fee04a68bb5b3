import { mkdir, rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import test from 'ava'
import { systemPrograms } from '../support/pkcs11.ts'
import { startProduct, USER1 } from '../support/product.ts'

/** Clients must report the cause of a failure whenever hsmlab knows it. */
test.serial('clients report why a key is rejected or the cluster is unreachable', async (t) => {
  const product = await startProduct(t)
  const programs = systemPrograms(t, product, 'libhsmlab_pkcs11.so')
  if (programs === undefined) return
  const listed = async () => (await programs.tool('--list-slots')).text
  const keys = async () => (await product.cloudhsmCli(USER1, 'key', 'list')).text
  t.notRegex(await listed(), /libhsmlab_pkcs11:/, 'nothing is wrong')

  const small = await programs.command('openssl', 'genrsa', '-out', product.file('small.pem'), '1024')
  t.is(small.status, 0, small.text)
  const [from, to] = [product.file('small.pem'), product.file('small.der')]
  await programs.command('openssl', 'rsa', '-in', from, '-pubout', '-outform', 'DER', '-out', to)
  const taken = await programs.tool('-l', '-p', USER1.pin, '--write-object', to, '--type', 'pubkey', '--label', 'small')
  t.regex(taken.text, /libhsmlab_pkcs11: The RSA key has a modulus of 1024 bits/)

  const etc = join(product.data, 'etc')
  await mkdir(etc, { recursive: true })
  for (const tool of ['pkcs11', 'cli']) await writeFile(join(etc, `cloudhsm-${tool}.cfg`), '{\n  "clusters": [\n')
  t.regex(await listed(), /The settings of the client cannot be used: cloudhsm-pkcs11\.cfg:\d+: /)
  t.regex(await keys(), /The settings of the client cannot be used: cloudhsm-cli\.cfg:\d+: /)
  await rm(etc, { recursive: true })
  t.notRegex(await listed(), /libhsmlab_pkcs11:/, 'all is well again')

  await product.stop()
  t.regex(await listed(), /libhsmlab_pkcs11: no hsmlab answers/)
  t.regex(await keys(), /hsmlab is not running on/)
})
