import test, { type ExecutionContext } from 'ava'
import type { Username } from '@hsmlab/domain'
import { interfering } from '@hsmlab/event-store/testing'
import type { StoreFailure } from '@hsmlab/ports'
import { memoryDisk } from '@hsmlab/ports/memory'
import { freshId, loggedEvents, rawChannel } from './raw-channel.ts'
import { realCluster } from './real-cluster.ts'

/** A user with a key pair, on an HSM whose next write lasts until `endWrite`. */
const withSlowWrite = async (t: ExecutionContext) => {
  let write: Promise<StoreFailure | undefined> | undefined
  let endWrite: (failure?: StoreFailure) => void = () => undefined
  const cluster = await realCluster(1, (zone) => interfering(memoryDisk(), () => (zone === 0 ? write : undefined)))
  t.teardown(cluster.close)
  const raw = await rawChannel(cluster, 0)
  const session = await raw.loggedIn()
  const { handle } = (await raw.makePair(session)).privateKey
  write = new Promise((resolve) => (endWrite = resolve))
  void raw.json('openSession', 0, { application: 'slow' })
  await cluster.clock.advance(10)
  return { ...cluster, cluster, raw, session, handle, endWrite }
}

type Setup = Awaited<ReturnType<typeof withSlowWrite>>

const MEANWHILE: ReadonlyArray<readonly [string, string, (setup: Setup) => unknown]> = [
  ['the write succeeds', 'CKR_OK', () => undefined],
  ['the write fails', 'CKR_DEVICE_ERROR', ({ endWrite }) => endWrite({ _tag: 'StoreFull' })],
  ['its user logs out', 'CKR_USER_NOT_LOGGED_IN', ({ raw, session }) => void raw.json('logout', session, {})],
  ['its session is closed', 'CKR_SESSION_CLOSED', ({ raw, session }) => void raw.json('closeSession', session, {})],
  [
    'its key is deleted',
    'CKR_KEY_HANDLE_INVALID',
    ({ raw, session, handle }) => void raw.json('destroyKey', session, { commandId: freshId(), handle }),
  ],
]

for (const [event, ckr, happen] of MEANWHILE) {
  test(`a signature waits for an earlier write, and gives ${ckr} if ${event} meanwhile`, async (t) => {
    const setup = await withSlowWrite(t)
    const signing = setup.raw.sign(setup.session, setup.handle)
    t.is(await Promise.race([signing, setup.clock.advance(10)]), undefined)
    happen(setup)
    await setup.clock.advance(10)
    setup.endWrite()
    t.is((await setup.settled(signing)).ckr, ckr)
  })
}

test('an HSM whose write has failed confirms no further change, and serves no key from its unconfirmed state', async (t) => {
  const { raw, session, handle, endWrite, settled, hsms, membershipOf } = await withSlowWrite(t)
  endWrite({ _tag: 'StoreFull' })
  const replies = await settled(
    Promise.all([
      raw.sign(session, handle),
      raw.json('extractKey', session, { handle }),
      raw.json('generateKey', session, raw.aesRequest()),
      raw.json('generateKey', session, raw.aesRequest(false)),
      raw.json('changeKey', session, { commandId: freshId(), handle, change: { attributes: { CKA_SIGN: false } } }),
      raw.json('destroyKey', session, { commandId: freshId(), handle }),
      raw.json('userChange', session, { username: 'user1' as Username }),
    ]),
  )
  t.deepEqual(new Set(replies.map(({ ckr }) => ckr)), new Set(['CKR_DEVICE_ERROR']))
  t.like(await settled(hsms[0]!.installMembership(...membershipOf(3, [1, 2]))), { left: { code: 'damaged' } })
})

test('an HSM that stops waits for its pending write, and logs the end of its logins', async (t) => {
  const { cluster, session, endWrite, settled, hsms, clock } = await withSlowWrite(t)
  const stopping = hsms[0]!.stop()
  t.is(await Promise.race([stopping.then(() => 'stopped'), clock.advance(10)]), undefined)
  endWrite()
  await settled(stopping)
  await settled(cluster.open(0))
  const events = await loggedEvents(cluster, 0)
  t.true(events.some((event) => event.type === 'ApplicationFinalized' && event.session === session))
})
