import type { GrantConstraints, GrantOperation } from '@aws-sdk/client-kms'
import test from 'ava'
import { ACCOUNT, allow, deny, PARTNER, roleArn, to, userArn, verdict } from '@hsmlab/aws-front/testing'
import { type Clients, Plaintext, shareLab } from './support/kms-lab.ts'

const withIam = shareLab(test)

const subset = (pairs: Record<string, string>): GrantConstraints => ({ EncryptionContextSubset: pairs })
const equals = (pairs: Record<string, string>): GrantConstraints => ({ EncryptionContextEquals: pairs })

for (const [name, account] of [
  ['nobody', ACCOUNT],
  ['visitor', PARTNER],
] as const) {
  /** Grants Encrypt and CreateGrant to the user. Returns a function that tries to create a grant as that user. */
  const grantee = async (Constraints?: GrantConstraints) => {
    const lab = await withIam()
    const grant = { KeyId: await lab.newKey(), GranteePrincipal: userArn(name, account) }
    await lab.owner.kms.createGrant({ ...grant, Operations: ['Encrypt', 'CreateGrant'], Constraints })
    await lab.owner.kms.createGrant({ ...grant, Operations: ['ReEncryptTo'] })
    return (Operations: GrantOperation[], own?: GrantConstraints) =>
      verdict(lab.as(name).kms.createGrant({ ...grant, Operations, Constraints: own }))
  }
  const who = `a grantee of ${account === ACCOUNT ? "the key's" : 'another'} account`

  test(`${who} can delegate only the operations of the grant that has CreateGrant`, async (t) => {
    const passOn = await grantee()
    t.is(await passOn(['Encrypt']), 'allowed')
    t.is(await passOn(['Encrypt', 'Decrypt']), 'denied')
    t.is(await passOn(['ReEncryptTo']), 'denied')
  })

  test(`${who} can delegate only with constraints that are at least as strict`, async (t) => {
    const bySubset = await grantee(subset({ team: 'a' }))
    t.is(await bySubset(['Encrypt'], subset({ team: 'a' })), 'allowed')
    t.is(await bySubset(['Encrypt'], subset({ team: 'a', page: '1' })), 'allowed')
    t.is(await bySubset(['Encrypt'], equals({ team: 'a' })), 'allowed')
    t.is(await bySubset(['Encrypt'], subset({ team: 'b' })), 'denied')
    t.is(await bySubset(['Encrypt']), 'denied')
    const byEquals = await grantee(equals({ team: 'a' }))
    t.is(await byEquals(['Encrypt'], equals({ team: 'a' })), 'allowed')
    t.is(await byEquals(['Encrypt'], equals({ team: 'a', page: '1' })), 'denied')
    t.is(await byEquals(['Encrypt'], subset({ team: 'a' })), 'denied')
  })
}

test('the keys of a grant constraint are case-insensitive, and its values are case-sensitive', async (t) => {
  const lab = await withIam()
  const KeyId = await lab.newKey()
  const grant = { KeyId, GranteePrincipal: userArn('nobody'), Constraints: equals({ Team: 'a' }) }
  await lab.owner.kms.createGrant({ ...grant, Operations: ['Encrypt'] })
  const encrypt = (EncryptionContext: Record<string, string>) =>
    verdict(lab.as('nobody').kms.encrypt({ KeyId, Plaintext, EncryptionContext }))
  t.is(await encrypt({ team: 'a' }), 'allowed')
  t.is(await encrypt({ Team: 'A' }), 'denied')
})

test('the grant, not the key policy, determines who may retire it', async (t) => {
  const lab = await withIam()
  const KeyId = await lab.newKey({}, allow('kms:*', to(userArn('nobody'))), deny('kms:RetireGrant', to('*')))
  const retire = async (
    { kms }: Clients,
    RetiringPrincipal?: string,
    GranteePrincipal = userArn('other'),
    operation: GrantOperation = 'Encrypt',
  ) => {
    const { GrantId } = await lab.owner.kms.createGrant({
      KeyId,
      GranteePrincipal,
      RetiringPrincipal,
      Operations: [operation],
    })
    return verdict(kms.retireGrant({ KeyId, GrantId }))
  }
  const idle = lab.assume('idle')
  t.is(await retire(idle, roleArn('idle')), 'allowed')
  t.is(await retire(idle, roleArn('path/to/idle')), 'allowed')
  t.is(await retire(idle, undefined, roleArn('idle'), 'RetireGrant'), 'allowed')
  t.is(await retire(idle, undefined, roleArn('idle')), 'denied')
  t.is(await retire(lab.as('nobody')), 'denied')
  t.is(await retire(lab.owner), 'allowed')
  t.is(await retire(lab.limitedTo(allow('*'), deny('kms:RetireGrant')), roleArn('admin')), 'denied')
  const partner = `arn:aws:iam::${PARTNER}:root`
  t.is(await retire(lab.as('guest'), partner), 'allowed')
  t.is(await retire(lab.as('visitor'), partner), 'denied')
  t.is(await retire(lab.as('guest')), 'denied')
})

test("ListRetirableGrants omits other Regions, and the grants of other accounts' principals", async (t) => {
  const lab = await withIam()
  const KeyId = await lab.newKey()
  const [ours, theirs] = [userArn('lister'), userArn('lister', PARTNER)]
  for (const RetiringPrincipal of [ours, theirs]) {
    await lab.owner.kms.createGrant({ KeyId, GranteePrincipal: ours, RetiringPrincipal, Operations: ['Encrypt'] })
  }
  const count = async ({ kms }: Clients, RetiringPrincipal: string) =>
    (await kms.listRetirableGrants({ RetiringPrincipal })).Grants?.length
  t.is(await count(lab.owner, ours), 1)
  t.is(await count(lab.as('owner', 'eu-west-1'), ours), 0)
  t.is(await count(lab.as('guest'), theirs), 1)
  t.is(await count(lab.as('guest'), ours), 0)
})
