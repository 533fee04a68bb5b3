import { type Build, PIN } from './build.ts'
import { inHouse, type Scene, trips } from './scene.ts'

const NO_SEARCH = 'CKR_OPERATION_NOT_INITIALIZED'

/** Runs a whole search, with `room` objects in each C_FindObjects. */
const findAll = async ({ program, session }: Scene, room: number): Promise<ReadonlyArray<string>> => {
  const found: string[] = []
  await program.done('search', session)
  for (let count = room; count === room;) {
    const [, ...objects] = (await program.done('find', session, room, 'buffer')).split(' ')
    found.push(...objects)
    count = objects.length
  }
  await program.done('found', session)
  return found
}

/** The return values of the two calls that continue a search. */
const continueSearch = async ({ program, session }: Scene): Promise<ReadonlyArray<string>> => [
  await program.code('find', session, 1, 'buffer'),
  await program.code('found', session),
]

export const searchesContract = (build: Build): void => {
  const testInHouse = inHouse(build)

  testInHouse('a search returns each object once, and takes one round trip for up to 15', async (t, scene) => {
    const keys: string[] = []
    for (const count of [0, 1, 15, 16, 17, 33]) {
      while (keys.length < count) keys.push(await scene.program.done('aes', scene.session))
      for (const room of [1, 5, 16, 64]) {
        const used = await trips(scene, async () => t.deepEqual(await findAll(scene, room), keys))
        t.is(used === 1, count < 16)
      }
    }
  })

  testInHouse('a search is active until C_FindObjectsFinal or a logout, and only in its session', async (t, scene) => {
    const { program, session } = scene
    const key = await program.done('aes', session)
    const other = { ...scene, session: await program.done('open', 1) }
    await program.done('search', session)
    t.is(await program.code('search', session), 'CKR_OPERATION_ACTIVE')
    t.deepEqual(await continueSearch(other), [NO_SEARCH, NO_SEARCH])
    t.is(await program.done('find', session, 4, 'buffer'), `1 ${key}`)
    await program.done('found', session)
    t.deepEqual(await continueSearch(scene), [NO_SEARCH, NO_SEARCH])
    await findAll(scene, 1)
    t.is(await program.code('found', session), NO_SEARCH)
    await program.done('search', session)
    await program.done('logout', other.session)
    await program.done('login', session, PIN)
    t.deepEqual(await continueSearch(scene), [NO_SEARCH, NO_SEARCH])
    await program.done('search', other.session)
    await program.done('close', other.session)
    t.deepEqual(await continueSearch(other), ['CKR_SESSION_HANDLE_INVALID', 'CKR_SESSION_HANDLE_INVALID'])
  })

  testInHouse('an active search reports a lost connection, login or session', async (t, scene) => {
    const { house, program, session } = scene
    // A relay can delay the notice of a loss. It has arrived once a later call has its response.
    const lose = async (what: 'login' | 'sessions'): Promise<void> => {
      await house.lose(what)
      await program.done('token')
    }
    await program.done('pair', session, 'token')
    await program.done('search', session)
    await house.stop()
    t.deepEqual(await continueSearch(scene), ['CKR_DEVICE_ERROR', 'CKR_DEVICE_ERROR'])
    await house.start()
    t.deepEqual(await continueSearch(scene), [NO_SEARCH, NO_SEARCH])
    await program.done('search', session)
    await lose('login')
    t.deepEqual(await continueSearch(scene), ['CKR_USER_NOT_LOGGED_IN', 'CKR_OK'])
    await program.done('login', session, PIN)
    await program.done('search', session)
    await lose('sessions')
    t.deepEqual(await continueSearch(scene), ['CKR_SESSION_HANDLE_INVALID', 'CKR_SESSION_HANDLE_INVALID'])
  })

  testInHouse('a recording gets each call of a search, and none of an earlier one', async (t, scene) => {
    const { house, program, session } = scene
    const key = await program.done('aes', session)
    await findAll(scene, 1)
    const recorded = house.record()
    t.deepEqual(await findAll(scene, 1), [key])
    t.deepEqual(recorded, ['C_FindObjectsInit', 'C_FindObjects', 'C_FindObjects', 'C_FindObjectsFinal'])
  })

  testInHouse('a search continues in hsmlab when a response shows that a recording has begun', async (t, scene) => {
    const { house, program, session } = scene
    const pair = await program.done('pair', session)
    await program.done('search', session)
    const recorded = house.record()
    await program.done('info', session)
    t.is(await program.done('find', session, 4, 'buffer'), `2 ${pair}`)
    await program.done('found', session)
    t.deepEqual(recorded, ['C_GetSessionInfo', 'C_FindObjects', 'C_FindObjectsFinal'])
  })
}
