import { join } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import test from 'ava'
import { CKM, CKS } from '@hsmlab/pkcs11'
import { makeFolder } from '../support/native.ts'
import { type Build, houseFor, linesOf, PIN, startIn, withRig } from './build.ts'
import { DIGEST, inHouse, overBoth, ROOM, type Scene } from './scene.ts'

const sign = async ({ program, session }: Scene, privateKey: string): Promise<string> => {
  const begun = await program.code('begin', 'sign', session, CKM.CKM_ECDSA, privateKey)
  return begun === 'CKR_OK' ? program.code('whole', 'sign', session, DIGEST, ROOM) : begun
}

export const connectionsContract = (build: Build): void => {
  const [testInHouse, testOverBoth] = [inHouse(build), overBoth(build)]

  if (build.system === 'posix') {
    testInHouse(
      'a child process opens its own connection at its next call, and the parent keeps its connection',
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
  }

  testInHouse('a program keeps its sessions, login and token keys across an hsmlab restart', async (t, scene) => {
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
    // hsmlab restarts between a deferred Init call and the next call. The module sends the Init call on the new connection.
    await program.done('begin', 'sign', session, CKM.CKM_ECDSA, privateKey)
    await house.stop()
    await house.start()
    const signature = await program.done('whole', 'sign', session, DIGEST, ROOM)
    await program.done('begin', 'verify', other, CKM.CKM_ECDSA, publicKey)
    await program.done('verify', other, DIGEST, signature)
    // The login is also restored when the first call after a restart opens a session.
    await house.stop()
    await house.start()
    const next = await program.done('open', 1)
    t.is(await sign({ ...scene, session: next }, privateKey), 'CKR_OK')
    t.is(await program.code('login', next, PIN), 'CKR_USER_ALREADY_LOGGED_IN')
    t.is(await program.code('finalize'), 'CKR_OK')
  })

  testInHouse('session keys and multi-part operations are lost when hsmlab restarts', async (t, scene) => {
    const { house, program, session } = scene
    const [, privateKey = ''] = (await program.done('pair', session)).split(' ')
    t.is(await sign(scene, privateKey), 'CKR_OK')
    await program.done('begin', 'digest', session, CKM.CKM_SHA256, 0)
    await program.done('part', 'digest', session, '61')
    await house.stop()
    await house.start()
    t.is(await program.code('part', 'digest', session, '6263'), 'CKR_OPERATION_NOT_INITIALIZED')
    t.is(await sign(scene, privateKey), 'CKR_KEY_HANDLE_INVALID')
  })

  testInHouse('a program that logged out or closed all sessions is not logged in again', async (t, scene) => {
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
    'a program whose password changed while hsmlab was down is not logged in again',
    async (t, { house, program, session }) => {
      await house.stop()
      house.users['user1'] = 'another-password'
      await house.start()
      t.is(await program.done('info', session), String(CKS.CKS_RW_PUBLIC_SESSION))
      await program.done('login', session, 'user1:another-password')
    },
  )

  test(
    'C_Initialize reports that hsmlab is not running, and every other call requires initialization',
    withRig(build, async (t, rig) => {
      const program = await startIn(t, rig, rig.here(join(makeFolder(t), 'pkcs11.sock')).env)
      t.is(await program.code('slots'), 'CKR_CRYPTOKI_NOT_INITIALIZED')
      t.is(await program.code('initialize'), 'CKR_GENERAL_ERROR')
      t.is(await program.code('finalize'), 'CKR_CRYPTOKI_NOT_INITIALIZED')
    }),
  )

  testOverBoth(
    'threads share one connection, and each gets the responses to its own requests',
    async (t, rig, transportKind) => {
      const tokenServer = await houseFor(t, rig, transportKind)
      await t.notThrowsAsync(linesOf(rig, await rig.command('threads'), tokenServer.env, '200'))
      t.is(tokenServer.connections(), 1)
    },
  )

  testOverBoth('threads that retry continue after an hsmlab restart', async (t, rig, transportKind) => {
    const tokenServer = await houseFor(t, rig, transportKind)
    const threads = linesOf(rig, await rig.command('threads'), tokenServer.env, '1200', 'retry')
    const restarts = async (): Promise<void> => {
      for (let i = 0; i < 3; i += 1) {
        const before = tokenServer.messages()
        while (tokenServer.messages() < before + 150) await setTimeout(10)
        await tokenServer.stop()
        await tokenServer.start()
      }
    }
    await t.notThrowsAsync(Promise.all([threads, restarts()]))
    t.is(tokenServer.connections(), 4)
  })

  testOverBoth('a call without a response times out, and the next call succeeds', async (t, rig, transportKind) => {
    const tokenServer = await houseFor(t, rig, transportKind)
    const program = await startIn(t, rig, tokenServer.env, { module: await rig.withShortTimeout() })
    await program.done('initialize')
    const session = await program.done('open', 1)
    tokenServer.ignore(true)
    t.is(await program.code('info', session), 'CKR_DEVICE_ERROR')
    tokenServer.ignore(false)
    t.is(await program.code('info', session), 'CKR_OK')
  })

  testInHouse('a program unloads the module after a failure, and loads it again', async (t, { house, program }) => {
    for (let i = 0; i < 3; i += 1) {
      t.is(await program.code('info', 7), 'CKR_SESSION_HANDLE_INVALID')
      await program.done('finalize')
      await program.done('reload')
      await program.done('initialize')
      await program.done('login', await program.done('open', 1), PIN)
    }
    t.is(house.connections(), 4)
    t.is(await program.end(), 0)
  })

  testInHouse('a program exits while its other threads wait for responses', async (t, { house, program, session }) => {
    house.ignore(true)
    for (let i = 0; i < 2; i += 1) {
      const before = house.messages()
      await program.done('aside', session)
      while (house.messages() === before) await setTimeout(10)
    }
    t.is(await program.end(), 0)
    t.is(program.told(), '')
  })
}
