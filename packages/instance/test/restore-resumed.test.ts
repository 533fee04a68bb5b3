import test from 'ava'
import type { ScriptedInstance } from './support/scripted-restore.ts'
import { before, denying, tryRestore, usualInstance } from './support/try-restore.ts'

/** What the next command does with a replacement that was killed. */

const KEY = { key: 'deleted' }

const killedBefore = async (call: string, nth = 1): Promise<ScriptedInstance> => {
  const instance = usualInstance()
  await tryRestore(
    instance,
    {},
    before(call, ({ kill }) => kill(), nth),
  )
  instance.changes.length = 0
  return instance
}
/** The key store is connected to the clone, which is not final yet. */
const killedAfterMove = () => killedBefore('TagResource', 2)

test('a key store that works with a clone stays connected until an admin can return it', async (t) => {
  const instance = await killedAfterMove()
  const cloneId = instance.living()[1]?.clusterId
  instance.settings['admin'] = 'changed'
  const { problem } = await tryRestore(instance)
  t.regex(problem?.message ?? '', /still uses the clone[^]*CLOUDHSM_ROLE=admin[^]*disconnect-custom-key-store/)
  t.deepEqual(instance.changes, [])

  const { result, warnings } = await tryRestore(instance, KEY)
  t.like(result, { keys: [{ isRestored: true }] })
  t.regex(warnings.join(), /still uses the clone[^]*The next restore with that login/)
  t.like(instance.store, { CloudHsmClusterId: cloneId, ConnectionState: 'CONNECTED' })

  const environment = { CLOUDHSM_ROLE: 'admin', CLOUDHSM_PIN: 'admin:new' }
  t.like(await tryRestore(instance, { ...KEY, environment }), { warnings: [] })
  t.like(instance.store, { CloudHsmClusterId: 'original', ConnectionState: 'CONNECTED' })
  t.deepEqual(instance.living(), [instance.original])
})

test('a wrong password of the admin costs one attempt, and leaves the key store connected', async (t) => {
  const instance = await killedAfterMove()
  let attempts = 0
  await tryRestore(instance, {}, () => async (name, effect) => {
    attempts += Number(name === 'login')
    return denying('login')()(name, effect)
  })
  t.deepEqual([attempts, instance.changes], [1, []])
})

test('without an admin, a clone is removed once its key store is disconnected', async (t) => {
  const instance = await killedAfterMove()
  instance.settings['admin'] = 'changed'
  Object.assign(instance.store ?? {}, { ConnectionState: 'DISCONNECTED' })
  const { problem, warnings } = await tryRestore(instance)
  t.is(problem, undefined)
  t.regex(warnings.join(), /No admin could log in\.\nKMS may not know[^]*kms connect-custom-key-store/)
  t.is(instance.living().length, 1)
})

test('a clone with a key of its own does not replace an original whose HSM is silent', async (t) => {
  const instance = await killedAfterMove()
  const clone = instance.living()[1] ?? instance.original
  clone.items = [...clone.items, { kind: 'key', id: '0x9', material: 'own', fields: {} }]
  instance.silentHsms.add(Object.keys(instance.original.hsms)[0] ?? '')
  const { problem, named } = await tryRestore(instance)
  t.deepEqual([problem?.code, named, instance.changes], ['ClusterUnhealthy', [], []])
})

test('a replacement whose original is deleted already does not delete it again', async (t) => {
  const instance = await killedBefore('lastContents')
  t.like(await tryRestore(instance), { result: { replacedClusterId: 'original' } })
  t.deepEqual(instance.changes, ['followCluster', 'UntagResource'])
})
