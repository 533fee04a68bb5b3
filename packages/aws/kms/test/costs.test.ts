import test from 'ava'
import type { Input } from '@hsmlab/aws-front'
import { visitsOfEach } from '@hsmlab/aws-kit/testing'
import { memoryKms, OWNER } from './support/memory-kms.ts'

const GUEST = '444455556666'
const Plaintext = Uint8Array.of(1)

const visitsWith = async (count: number) => {
  const { ask, newKey, close } = await memoryKms()
  const KeyId = await newKey()
  const RetiringPrincipal = `arn:aws:iam::${OWNER}:root`
  const grant = (Name: string, GranteePrincipal: string) =>
    ask('CreateGrant', { KeyId, Name, GranteePrincipal, RetiringPrincipal, Operations: ['Encrypt'] })
  for (let n = 0; n < count; n += 1) {
    await ask('CreateAlias', { AliasName: `alias/a${n}`, TargetKeyId: await newKey() })
    await grant(`g${n}`, `arn:aws:iam::${OWNER}:role/r${n}`)
  }
  await grant('guest', `arn:aws:iam::${GUEST}:root`)
  await ask('Encrypt', { KeyId, Plaintext })
  const secondPage = (operation: string, input: Input) => async () =>
    ask(operation, { ...input, Limit: 5, Marker: (await ask(operation, { ...input, Limit: 5 }))['NextMarker'] })
  const visits = await visitsOfEach({
    ListKeys: secondPage('ListKeys', {}),
    ListAliases: secondPage('ListAliases', {}),
    ListGrants: secondPage('ListGrants', { KeyId }),
    ListRetirableGrants: secondPage('ListRetirableGrants', { RetiringPrincipal }),
    CreateKey: newKey,
    CreateAlias: () => ask('CreateAlias', { AliasName: 'alias/new', TargetKeyId: KeyId }),
    'ListAliases of a key': () => ask('ListAliases', { KeyId }),
    CreateGrant: () => grant('new', `arn:aws:iam::${OWNER}:role/new`),
    'Encrypt by a grant': () => ask('Encrypt', { KeyId, Plaintext }, GUEST),
  })
  await close()
  return visits
}

test.serial('calls read the same number of entries with ten times as many keys, aliases and grants', async (t) => {
  t.deepEqual(await visitsWith(200), await visitsWith(20))
})

test.serial('a call uses the key that was authorized, even if the alias changes in between', async (t) => {
  const { ask, newKey, close } = await memoryKms()
  const [checked, other] = [await newKey(), await newKey()]
  await ask('CreateAlias', { AliasName: 'alias/app', TargetKeyId: checked })
  const move = () => ask('UpdateAlias', { AliasName: 'alias/app', TargetKeyId: other })
  t.like(await ask('Encrypt', { KeyId: 'alias/app', Plaintext }, OWNER, move), { KeyId: checked })
  await close()
})
