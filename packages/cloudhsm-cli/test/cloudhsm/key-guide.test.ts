import { mkdirSync, readdirSync } from 'node:fs'
import test from 'ava'
import { STRICT } from '@hsmlab/ports'
import { workbench } from '../support/workbench.ts'

/** Forms of the `key` commands that the notes of the User Guide allow or forbid. */

const pair = (kind: string) => `key generate-asymmetric-pair ${kind} --public-label pub --private-label prv`

test('the attributes of a new pair may repeat its options, but not contradict them', async (t) => {
  const { cli, done } = await workbench(t)
  const numbers = 'modulus-size-bits=2048 public-exponent=65537'
  const rsa = pair('rsa --modulus-size-bits 2048 --public-exponent 65537')
  t.like(await done(`${rsa} --public-attributes ${numbers} --private-attributes ${numbers} sign=true`), {
    private_key: { attributes: { sign: true, 'public-exponent': '0x010001' } },
  })
  const ec = `${pair('ec --curve secp256r1')} --private-attributes`
  await done(ec, 'curve=prime256v1')
  t.like(await cli(ec, 'curve=secp384r1'), { code: 1, data: 'A key attribute contradicts the option of the same name' })
})

test('a public key can have wrap-with-trusted', async (t) => {
  const { done } = await workbench(t)
  t.like(await done(`${pair('ec --curve secp256r1')} --public-attributes wrap-with-trusted=true`), {
    public_key: { attributes: { 'wrap-with-trusted': true } },
  })
})

test('the path of a KSP key reference may be a folder', async (t) => {
  const { done, file } = await workbench(t)
  const created = await done<{ private_key: { 'key-reference': string } }>(pair('ec --curve secp256r1'))
  for (const [folder, keys] of [
    [file('one'), '--filter attr.label=prv'],
    [file('all'), '--all'],
  ] as const) {
    mkdirSync(folder)
    const output = await done(`key generate-file --encoding ksp-key-reference --path ${folder} ${keys}`)
    t.deepEqual(output, { message: 'Successfully generated key file' })
    t.deepEqual(readdirSync(folder), [created.private_key['key-reference']])
  }
})

test('in strict mode, a key is shared neither with eight users nor with an admin', async (t) => {
  const { cli, done } = await workbench(t, 'FIPS', STRICT)
  const aes = 'key generate-symmetric aes --label shared --key-length-bytes 16'
  const data = 'A key can be shared with at most 7 crypto users.'
  t.like(await cli(`${aes} --share-crypto-users a b c d e f g h`), { code: 1, data })
  await done(aes)
  t.like(await cli('key share --filter attr.label=shared --username admin --role admin'), {
    code: 1,
    data: 'Keys can be shared only with crypto users',
  })
})
