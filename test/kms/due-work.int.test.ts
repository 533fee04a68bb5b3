import { randomBytes } from 'node:crypto'
import * as kms from '@aws-sdk/client-kms'
import test from 'ava'
import { makeHome, up } from '../support/instance.ts'
import { checkedClient, importInto } from './clients.ts'

const HELLO = Buffer.from('hello')
const DAY_MILLIS = 86_400_000

test('hsmlab clock forward rotates keys and expires imported material on the due dates', async (t) => {
  const home = await makeHome(t)
  const { ready } = await up(t, home, '--empty')
  const client = checkedClient(t, ready.endpoint, undefined)
  const create = async (input: kms.CreateKeyCommandInput = {}): Promise<string> =>
    (await client.send(new kms.CreateKeyCommand(input))).KeyMetadata?.Arn ?? ''
  const encrypt = (KeyId: string) => client.send(new kms.EncryptCommand({ KeyId, Plaintext: HELLO }))

  const rotated = await create()
  const { CiphertextBlob } = await encrypt(rotated)
  await client.send(new kms.EnableKeyRotationCommand({ KeyId: rotated, RotationPeriodInDays: 90 }))
  const [imported, material] = [await create({ Origin: 'EXTERNAL' }), randomBytes(32)]
  await importInto(client, imported, material, {
    ExpirationModel: 'KEY_MATERIAL_EXPIRES',
    ValidTo: new Date(Date.now() + 10 * DAY_MILLIS),
  })
  await encrypt(imported)

  type Forward = Readonly<{ work: ReadonlyArray<Readonly<{ text: string }>> }>
  const { work } = await home.asked<Forward>('clock', 'forward', '181d', '--yes')
  const about = (arn: string) => work.filter(({ text }) => text.includes(arn)).length
  t.deepEqual([about(rotated), about(imported)], [2, 1])

  const rotations = await client.send(new kms.ListKeyRotationsCommand({ KeyId: rotated }))
  t.deepEqual(
    rotations.Rotations?.map(({ RotationType }) => RotationType),
    ['AUTOMATIC', 'AUTOMATIC'],
  )
  const opened = await client.send(new kms.DecryptCommand({ CiphertextBlob }))
  t.is(Buffer.from(opened.Plaintext ?? []).toString(), 'hello')
  t.not(
    opened.KeyMaterialId,
    (await client.send(new kms.DescribeKeyCommand({ KeyId: rotated }))).KeyMetadata?.CurrentKeyMaterialId,
  )

  const expired = await t.throwsAsync(encrypt(imported))
  t.is(expired?.name, 'KMSInvalidStateException')
  await importInto(client, imported, material)
  t.is((await encrypt(imported)).KeyId, imported)
})

test('a disabled key is not rotated, and catches up with one rotation when it is enabled', async (t) => {
  const home = await makeHome(t)
  const client = checkedClient(t, (await up(t, home, '--empty')).ready.endpoint, undefined)
  const KeyId = (await client.send(new kms.CreateKeyCommand({}))).KeyMetadata?.Arn
  const rotationsAfter = async (time: string): Promise<number | undefined> => {
    await home.asked('clock', 'forward', time, '--yes')
    return (await client.send(new kms.ListKeyRotationsCommand({ KeyId }))).Rotations?.length
  }
  await client.send(new kms.EnableKeyRotationCommand({ KeyId, RotationPeriodInDays: 90 }))
  await client.send(new kms.DisableKeyCommand({ KeyId }))
  t.is(await rotationsAfter('350d'), 0)
  await client.send(new kms.EnableKeyCommand({ KeyId }))
  t.is(await rotationsAfter('89d'), 1)
  t.is(await rotationsAfter('2d'), 2)
})
