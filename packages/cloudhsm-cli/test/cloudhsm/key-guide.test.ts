import { mkdirSync, readdirSync } from 'node:fs'
import test from 'ava'
import { LENIENT, STRICT } from '@hsmlab/ports'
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

test('only in strict mode, a secret key must be sensitive, and a public key cannot be changed to derive', async (t) => {
  for (const strictness of [STRICT, LENIENT]) {
    const { cli, done, file } = await workbench(t, 'FIPS', strictness)
    const aes = 'key generate-symmetric aes --key-length-bytes 16 --label'
    await done(pair('ec --curve secp256r1'))
    await done(`${aes} kek --attributes wrap=true unwrap=true`)
    await done(`${aes} payload`)
    await done(
      `key wrap aes-no-pad --payload-filter attr.label=payload --wrapping-filter attr.label=kek --path ${file('wrapped')}`,
    )
    await done('key set-attribute --filter attr.label=prv --name derive --value true')
    for (const command of [
      `${aes} open --attributes sensitive=false`,
      `key unwrap aes-no-pad --filter attr.label=kek --data-path ${file('wrapped')} --key-type-class aes --label copy --attributes sensitive=false`,
      'key set-attribute --filter attr.label=pub --name derive --value true',
    ])
      t.like(await cli(command), { code: strictness === STRICT ? 1 : 0 }, command)
  }
})
