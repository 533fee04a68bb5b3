import test from 'ava'
import { keyItem, type ScriptedInstance, userItem } from './support/scripted-restore.ts'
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
  clone.items = [...clone.items, keyItem('own', 9)]
  instance.silentHsms.add(Object.keys(instance.original.hsms)[0] ?? '')
  const { problem, named } = await tryRestore(instance)
  t.deepEqual([problem?.code, named, instance.changes], ['ClusterUnhealthy', [], []])
})

test('a replacement whose original is deleted already does not delete it again', async (t) => {
  const instance = await killedBefore('lastContents')
  t.like(await tryRestore(instance), {
    result: { replacedClusterId: 'original', lateChangesSince: 'backup' },
    warnings: [],
  })
  t.deepEqual(instance.changes, ['followCluster', 'UntagResource'])
})

test('a resumed replacement names what programs have changed in the new cluster, and the next one undoes that', async (t) => {
  const instance = await killedBefore('lastContents')
  const [clone = instance.original] = instance.living()
  clone.items = [...clone.items, userItem('bob')]
  const { result, warnings } = await tryRestore(instance)
  t.like(result, { keptChanges: [{ change: 'added', id: 'bob' }] })
  t.regex(warnings.join(), /differs from backup-.*run the command again/)
  t.like(await tryRestore(instance), { result: { lateChangesSince: 'comparison' }, warnings: [] })
  t.false(instance.living()[0]?.items.some(({ id }) => id === 'bob'))
})

test('a resumed replacement says if the new cluster cannot be compared', async (t) => {
  const instance = await killedBefore('lastContents')
  const { warnings } = await tryRestore(
    instance,
    {},
    before('lastContents', () => (instance.comparison = { now: undefined })),
  )
  t.regex(warnings.join(), /could not be compared with backup-/)
})

test('a clone with a user of its own stays, and clients that have selected a removed clone return', async (t) => {
  const instance = await killedBefore('TagResource')
  instance.settings['hsmsMax'] = 7
  const clone = instance.living()[1] ?? instance.original
  const { items } = clone
  Object.assign(instance, { usedId: clone.clusterId })
  clone.items = [...items, userItem('bob')]
  t.regex((await tryRestore(instance, KEY)).warnings.join(), /keys or users of its own: bob\./)
  t.is(instance.usedId, clone.clusterId)
  clone.items = items
  await tryRestore(instance, KEY)
  t.deepEqual([instance.usedId, instance.living()], ['original', [instance.original]])
})
