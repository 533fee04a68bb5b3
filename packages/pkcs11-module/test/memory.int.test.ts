import test from 'ava'
import { CKA, CKM } from '@hsmlab/pkcs11'
import { execute, requireProgram } from '@hsmlab/ports/programs'
import { SEED } from '@hsmlab/ports/seed'
import { openTokenServer } from './support/house.ts'
import { compile, requireModule, sources } from './support/native.ts'
import { startProgram } from './support/script.ts'

const SANITIZERS = ['-O1', '-fsanitize=address,undefined', '-fno-sanitize-recover=all']
const FUZZ_SECONDS = 4

test('no response causes an invalid memory access in the module', async (t) => {
  if (requireModule(t) === undefined) return
  const linked = sources.filter((path) => !path.endsWith('/address.c'))
  const fuzz = await compile('fuzz-answers', ...SANITIZERS, ...linked)
  const { stdout } = await execute(fuzz, [FUZZ_SECONDS, SEED].map(String))
  t.regex(stdout, /^seed \d+\n\d+ inputs\n$/)
  t.log(stdout.trim().replace('\n', ', '))
})

test('valgrind finds no error in a program that signs, forks and loses its connection', async (t) => {
  const module = requireModule(t)
  if (module === undefined) return
  const valgrind = requireProgram(t, 'valgrind')
  if (valgrind === undefined) return
  const tokenServer = await openTokenServer(t)
  const options = ['--quiet', '--error-exitcode=9', '--leak-check=full', '--errors-for-leak-kinds=definite']
  const env = { HSMLAB_PKCS11_SOCKET: tokenServer.socket }
  const program = await startProgram(t, module, env, [valgrind, ...options])
  await program.done('initialize')
  const session = await program.done('open', 1)
  await program.done('login', session, 'user1:password1')
  const [, privateKey = ''] = (await program.done('pair', session)).split(' ')
  const sign = async () => {
    await program.done('begin', 'sign', session, CKM.CKM_ECDSA, privateKey)
    await program.done('whole', 'sign', session, '5a'.repeat(32), 64)
  }
  await sign()
  await sign()
  await program.done('attribute', session, privateKey, CKA.CKA_EC_PARAMS, 64)
  await program.done('random', session, 10_000)
  await program.say('fork')
  await program.done('slots')
  t.is(await program.code('exit'), 'CKR_OK')
  await tokenServer.stop()
  t.is(await program.code('info', session), 'CKR_DEVICE_ERROR')
  await tokenServer.start()
  await program.done('begin', 'digest', session, CKM.CKM_SHA256, 0)
  // Stops the server between two steps of an operation.
  await tokenServer.stop()
  await tokenServer.start()
  t.is(await program.code('part', 'digest', session, '00'), 'CKR_OPERATION_NOT_INITIALIZED')
  await program.done('finalize')
  t.is(await program.end(), 0)
})
