import test from 'ava'
import { performHint } from '@hsmlab/aws-front/testing'
import { idOf, type Lab, openLab, ROOT } from './aws-suite/check.ts'

const WEST = 'us-west-2'
const followHint = ({ hints, kms, west }: Lab) =>
  performHint(hints.at(-1), { 'kms us-east-1': kms, [`kms ${WEST}`]: west })

type Step = (lab: Lab, KeyId: string) => Promise<unknown>
const disable: Step = ({ kms }, KeyId) => kms.disableKey({ KeyId })
const replicate: Step = ({ kms }, KeyId) => kms.replicateKey({ KeyId, ReplicaRegion: WEST })
const disableReplica: Step = ({ west }, KeyId) => west.disableKey({ KeyId })
const encrypt: Step = ({ seal }, KeyId) => seal(KeyId)
const promote: Step = ({ kms }, KeyId) => kms.updatePrimaryRegion({ KeyId, PrimaryRegion: WEST })

const REFUSALS: ReadonlyArray<readonly [what: string, setUp: ReadonlyArray<Step>, call: Step, code: string]> = [
  ['a disabled key', [disable], encrypt, 'DisabledException'],
  ['a disabled replica in another Region', [replicate, disableReplica], promote, 'DisabledException'],
  ['a missing replica', [], promote, 'ValidationException'],
]

for (const [what, setUp, call, name] of REFUSALS) {
  test(`the call succeeds after the hinted command for ${what}`, async (t) => {
    const lab = await openLab(t)
    const KeyId = idOf(await lab.key({ MultiRegion: true }))
    for (const step of setUp) await step(lab, KeyId)
    await t.throwsAsync(call(lab, KeyId), { name })
    await followHint(lab)
    await t.notThrowsAsync(call(lab, KeyId))
  })
}

test('the hinted command removes a grant that the caller may not retire', async (t) => {
  const lab = await openLab(t)
  const KeyId = await lab.key()
  const { GrantId } = await lab.kms.createGrant({ KeyId, GranteePrincipal: ROOT, Operations: ['Encrypt'] })
  await t.throwsAsync(lab.idle.retireGrant({ KeyId, GrantId }), { name: 'AccessDeniedException' })
  await followHint(lab)
  t.deepEqual((await lab.kms.listGrants({ KeyId })).Grants, [])
})
