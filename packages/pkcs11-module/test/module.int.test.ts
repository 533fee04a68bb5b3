import { setTimeout } from 'node:timers/promises'
import test, { type ExecutionContext } from 'ava'
import { CKA, CKM, CKR, CKS } from '@hsmlab/pkcs11'
import { execute } from '@hsmlab/ports/programs'
import { type House, openHouse, type Way, WAYS } from './support/house.ts'
import { compile, compileModuleWithShortTimeout, requireModule } from './support/native.ts'
import { type ScriptedProgram, startProgram } from './support/script.ts'

const PIN = 'user1:password1'
const DIGEST = '5a'.repeat(32)
const ROOM = 512

type Scene = Readonly<{ house: House; program: ScriptedProgram; session: string }>

/** The same over the socket and over the network. */
const testOverBoth = (title: string, run: (t: ExecutionContext, way: Way) => Promise<void>): void => {
  for (const way of WAYS) test(`${title} (${way})`, (t) => run(t, way))
}

/** With a program that has logged in to a house. */
const testInHouse = (title: string, run: (t: ExecutionContext, scene: Scene) => Promise<void>): void =>
  testOverBoth(title, async (t, way) => {
    const module = requireModule(t)
    if (module === undefined) return
    const house = await openHouse(t, 'FIPS', way)
    const program = await startProgram(t, module, house.env)
    await program.done('initialize')
    const session = await program.done('open', 1)
    await program.done('login', session, PIN)
    await run(t, { house, program, session })
  })

/** Runs a call, and says how many round trips it took. */
const trips = async ({ house }: Scene, run: () => Promise<unknown>): Promise<number> => {
  const before = house.messages()
  await run()
  return house.messages() - before
}

testInHouse(
  'a signature under a key that signed before is one round trip, and so are its checks and digests',
  async (t, scene) => {
    const { program, session } = scene
    const [publicKey = '', privateKey = ''] = (await program.done('pair', session)).split(' ')
    const sign = async () => {
      await program.done('begin', 'sign', session, CKM.CKM_ECDSA, privateKey)
      return program.done('whole', 'sign', session, DIGEST, ROOM)
    }
    t.is(await trips(scene, sign), 2)
    t.is(await trips(scene, sign), 1)
    const signature = await sign()
    t.is(signature.length, 128)
    const verify = async () => {
      await program.done('begin', 'verify', session, CKM.CKM_ECDSA, publicKey)
      await program.done('verify', session, DIGEST, signature)
    }
    t.is(await trips(scene, verify), 2)
    t.is(await trips(scene, verify), 1)
    const digest = async () => {
      await program.done('begin', 'digest', session, CKM.CKM_SHA256, 0)
      t.is((await program.done('whole', 'digest', session, '616263', ROOM)).slice(0, 16), 'ba7816bf8f01cfea')
    }
    await digest()
    t.is(await trips(scene, digest), 1)
  },
)

testInHouse(
  'a beginning that cannot be is refused when it is made, whatever went well before',
  async (t, { program, session }) => {
    const [publicKey = '', privateKey = ''] = (await program.done('pair', session)).split(' ')
    const begin = (mechanism: number, key: string) => program.code('begin', 'sign', session, mechanism, key)
    await program.done('begin', 'sign', session, CKM.CKM_ECDSA, privateKey)
    await program.done('whole', 'sign', session, DIGEST, ROOM)
    t.is(await begin(CKM.CKM_RSA_PKCS, privateKey), 'CKR_KEY_TYPE_INCONSISTENT')
    t.is(await begin(CKM.CKM_ECDSA, publicKey), 'CKR_KEY_TYPE_INCONSISTENT')
    t.is(await begin(CKM.CKM_ECDSA, '1'), 'CKR_KEY_HANDLE_INVALID')
    t.is(await begin(CKM.CKM_ECDSA, privateKey), 'CKR_OK')
    t.is(await begin(CKM.CKM_ECDSA, privateKey), 'CKR_OPERATION_ACTIVE')
    t.is(await program.code('whole', 'sign', session, DIGEST, ROOM), 'CKR_OK')
    await program.done('destroy', session, privateKey)
    t.is(await begin(CKM.CKM_ECDSA, privateKey), 'CKR_KEY_HANDLE_INVALID')
  },
)

testInHouse('an operation ends with the login, and one that lacked room goes on', async (t, { program, session }) => {
  const [, privateKey = ''] = (await program.done('pair', session)).split(' ')
  const begin = () => program.done('begin', 'sign', session, CKM.CKM_ECDSA, privateKey)
  const sign = (...room: ReadonlyArray<number>) => program.say('whole', 'sign', session, DIGEST, ...room)
  for (let i = 0; i < 2; i += 1) {
    await begin()
    t.deepEqual(await sign(), ['64', '0x0'])
    t.deepEqual(await sign(10), ['64', `0x${CKR.CKR_BUFFER_TOO_SMALL.toString(16)}`])
    t.is((await sign(64)).at(-1), '0x0')
    t.is(await program.code('whole', 'sign', session, DIGEST, ROOM), 'CKR_OPERATION_NOT_INITIALIZED')
  }
  await begin()
  await program.done('logout', session)
  t.is(await program.code('whole', 'sign', session, DIGEST, ROOM), 'CKR_OPERATION_NOT_INITIALIZED')
})

testInHouse('a message in parts, begun without a round trip', async (t, scene) => {
  const { program, session } = scene
  const hash = async () => {
    await program.done('begin', 'digest', session, CKM.CKM_SHA256, 0)
    await program.done('part', 'digest', session, '61')
    await program.done('part', 'digest', session, '6263')
    t.is((await program.done('finish', 'digest', session)).slice(0, 16), 'ba7816bf8f01cfea')
  }
  t.is(await trips(scene, hash), 4)
  t.is(await trips(scene, hash), 3)
})

testInHouse(
  'attributes are read by length and by value, and what does not fit is unavailable',
  async (t, { program, session }) => {
    const key = await program.done('aes', session)
    const read = (type: number, ...room: ReadonlyArray<number>) => program.say('attribute', session, key, type, ...room)
    t.deepEqual(await read(CKA.CKA_VALUE_LEN), ['8', '0x0'])
    t.deepEqual(await read(CKA.CKA_VALUE_LEN, 8), ['8', '2000000000000000', '0x0'])
    t.deepEqual(await read(CKA.CKA_VALUE_LEN, 4), ['-1', '0x150'])
    t.deepEqual(await read(CKA.CKA_TOKEN, 1), ['1', '00', '0x0'])
    t.deepEqual(await read(CKA.CKA_VALUE, 32), ['-1', '0x11'])
    t.deepEqual(await read(CKA.CKA_EC_POINT, 32), ['-1', '0x12'])
  },
)

testInHouse(
  "a search without a buffer is refused, but not the call of AWS's sample, and goes on after both",
  async (t, { program, session }) => {
    const key = await program.done('aes', session)
    await program.done('search', session)
    for (const room of [0, 1, 3]) t.is(await program.code('find', session, room), 'CKR_ARGUMENTS_BAD')
    t.deepEqual(await program.say('find', session, 2), ['0', '0x0'])
    t.deepEqual(await program.say('find', session, 1, 'buffer'), ['1', key, '0x0'])
  },
)

testInHouse(
  'a child process has a connection of its own at its next call, and its parent keeps its own',
  async (t, { house, program, session }) => {
    await program.say('fork')
    t.is(await program.code('info', session), 'CKR_SESSION_HANDLE_INVALID')
    t.is(house.connections(), 2)
    const own = await program.done('open', 1)
    await program.done('login', own, PIN)
    t.is((await program.done('random', own, 8)).length, 16)
    await program.say('exit')
    t.is(await program.code('info', session), 'CKR_OK')
    await program.say('fork')
    t.is(await program.code('initialize'), 'CKR_OK')
    t.is(await program.code('initialize'), 'CKR_CRYPTOKI_ALREADY_INITIALIZED')
    t.is(await program.code('finalize'), 'CKR_OK')
    t.is(await program.code('slots'), 'CKR_CRYPTOKI_NOT_INITIALIZED')
    await program.say('exit')
    t.is(await program.code('info', session), 'CKR_OK')
  },
)

const sign = async ({ program, session }: Scene, privateKey: string): Promise<string> => {
  const begun = await program.code('begin', 'sign', session, CKM.CKM_ECDSA, privateKey)
  return begun === 'CKR_OK' ? program.code('whole', 'sign', session, DIGEST, ROOM) : begun
}

testInHouse(
  'a program outlives the product: its sessions, its login and its token keys are there when the product is back',
  async (t, scene) => {
    const { house, program, session } = scene
    const other = await program.done('open', 1)
    const [publicKey = '', privateKey = ''] = (await program.done('pair', session, 'token')).split(' ')
    t.is(await sign(scene, privateKey), 'CKR_OK')
    await house.stop()
    t.is(await program.code('info', session), 'CKR_DEVICE_ERROR')
    t.is(await program.code('slots'), 'CKR_DEVICE_ERROR')
    t.is(await sign(scene, privateKey), 'CKR_DEVICE_ERROR')
    await house.start()
    t.is(await sign(scene, privateKey), 'CKR_OK')
    // Away and back between two calls, of which the first is kept back: the module says it anew to the new connection.
    await program.done('begin', 'sign', session, CKM.CKM_ECDSA, privateKey)
    await house.stop()
    await house.start()
    const signature = await program.done('whole', 'sign', session, DIGEST, ROOM)
    await program.done('begin', 'verify', other, CKM.CKM_ECDSA, publicKey)
    await program.done('verify', other, DIGEST, signature)
    // The login is there for a session that is opened first of all.
    await house.stop()
    await house.start()
    const next = await program.done('open', 1)
    t.is(await sign({ ...scene, session: next }, privateKey), 'CKR_OK')
    t.is(await program.code('login', next, PIN), 'CKR_USER_ALREADY_LOGGED_IN')
    t.is(await program.code('finalize'), 'CKR_OK')
  },
)

testInHouse(
  'what lived in the memory of the product is gone with it: session keys, and messages in parts',
  async (t, scene) => {
    const { house, program, session } = scene
    const [, privateKey = ''] = (await program.done('pair', session)).split(' ')
    t.is(await sign(scene, privateKey), 'CKR_OK')
    await program.done('begin', 'digest', session, CKM.CKM_SHA256, 0)
    await program.done('part', 'digest', session, '61')
    await house.stop()
    await house.start()
    t.is(await program.code('part', 'digest', session, '6263'), 'CKR_OPERATION_NOT_INITIALIZED')
    t.is(await sign(scene, privateKey), 'CKR_KEY_HANDLE_INVALID')
  },
)

testInHouse('who logged out, or closed all sessions, is not logged in again', async (t, scene) => {
  const { house, program, session } = scene
  const [, privateKey = ''] = (await program.done('pair', session, 'token')).split(' ')
  const anew = async () => {
    await house.stop()
    await house.start()
  }
  await program.done('logout', session)
  await anew()
  t.is(await sign(scene, privateKey), 'CKR_KEY_HANDLE_INVALID')
  await program.done('login', session, PIN)
  await program.done('close', session)
  await anew()
  const next = await program.done('open', 1)
  t.is(await program.code('info', session), 'CKR_SESSION_HANDLE_INVALID')
  await program.done('login', next, PIN)
})

testInHouse(
  'a program whose password was changed while the product was away is not logged in',
  async (t, { house, program, session }) => {
    await house.stop()
    house.users['user1'] = 'another-password'
    await house.start()
    t.is(await program.done('info', session), String(CKS.CKS_RW_PUBLIC_SESSION))
    await program.done('login', session, 'user1:another-password')
  },
)

test('without a product C_Initialize says so, and every call needs it', async (t) => {
  const module = requireModule(t)
  if (module === undefined) return
  const program = await startProgram(t, module, { HSMLAB_PKCS11_SOCKET: '/nowhere/pkcs11.sock' })
  t.is(await program.code('slots'), 'CKR_CRYPTOKI_NOT_INITIALIZED')
  t.is(await program.code('initialize'), 'CKR_GENERAL_ERROR')
  t.is(await program.code('finalize'), 'CKR_CRYPTOKI_NOT_INITIALIZED')
})

testOverBoth('threads share one connection, and each gets the answers to its own questions', async (t, way) => {
  const module = requireModule(t)
  if (module === undefined) return
  const house = await openHouse(t, 'FIPS', way)
  const env = { ...process.env, ...house.env }
  await t.notThrowsAsync(execute(await compile('threads'), [module, PIN, '200'], { env }))
  t.is(house.connections(), 1)
})

testOverBoth('threads that retry go on after the product has restarted', async (t, way) => {
  const module = requireModule(t)
  if (module === undefined) return
  const house = await openHouse(t, 'FIPS', way)
  const env = { ...process.env, ...house.env }
  const threads = execute(await compile('threads'), [module, PIN, '1200', 'retry'], { env })
  const restarts = async (): Promise<void> => {
    for (let i = 0; i < 3; i += 1) {
      const before = house.messages()
      while (house.messages() < before + 150) await setTimeout(10)
      await house.stop()
      await house.start()
    }
  }
  await t.notThrowsAsync(Promise.all([threads, restarts()]))
  t.is(house.connections(), 4)
})

testOverBoth('a call that is not answered ends, and the next one is', async (t, way) => {
  if (requireModule(t) === undefined) return
  const house = await openHouse(t, 'FIPS', way)
  const program = await startProgram(t, await compileModuleWithShortTimeout(), house.env)
  await program.done('initialize')
  const session = await program.done('open', 1)
  house.ignore(true)
  t.is(await program.code('info', session), 'CKR_DEVICE_ERROR')
  house.ignore(false)
  t.is(await program.code('info', session), 'CKR_OK')
})
