import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { agreement, succeeds } from '../support/cluster.ts'
import { PIN, startInstance, USER1 } from '../support/instance.ts'
import { connectProgram } from '@hsmlab/scenario/program'

const TOO_FEW = 'Cannot perform the requested key operation as the key must be available on at least 2 HSMs'

test.serial('with one HSM left, a kept handle signs, and new look-ups, programs and keys fail', async (t) => {
  const instance = await startInstance(t)
  const generate = ['key', 'generate-asymmetric-pair', 'ec', '--curve', 'prime256v1', '--public-label', 'public']
  const pair = [...generate, '--private-label', 'signer', '--private-attributes', 'sign=true']
  t.is((await instance.cloudhsmCli(USER1, ...pair)).status, 0)
  const start = async () => {
    const program = await connectProgram(instance.ready.pkcs11Socket)
    t.teardown(program.close)
    const session = await program.openSession()
    await program.login(session, PIN)
    return {
      find: async () => (await program.find(session, { CKA_LABEL: Buffer.from('signer') }))[0] ?? 0,
      sign: async (key: number) =>
        E.getOrElse(String)(E.map(() => 'signed')(await program.signDigest(session, key, Buffer.alloc(32)))),
    }
  }
  const running = await start()
  const kept = await running.find()

  await succeeds(t, instance, 'chaos', 'kill-az', 'us-east-1a')
  await succeeds(t, instance, 'chaos', 'kill-az', 'us-east-1b')
  const again = await running.find()
  t.is(await running.sign(again), 'CKR_FUNCTION_FAILED')
  t.is(await running.find(), again)
  t.is(await running.sign(kept), 'signed')
  const late = await start()
  const found = await late.find()
  t.is(await late.sign(found), 'CKR_FUNCTION_FAILED')
  t.regex((await instance.hsmlab('status')).text, /hsmlab chaos run.* user1 /)
  t.like(JSON.parse((await instance.cloudhsmCli(USER1, 'key', 'list')).stdout.toString()), {
    error_code: 1,
    data: TOO_FEW,
  })
  t.true((await instance.cloudhsmCli(USER1, ...pair)).text.includes(TOO_FEW))

  await succeeds(t, instance, 'chaos', 'heal')
  await agreement(instance, 3)
  t.deepEqual([await late.sign(found), await running.sign(again)], ['signed', 'signed'])
  t.is(await running.find(), kept)

  // The running program learns of the deletion from the HSMs, without waiting for the one that missed it.
  await succeeds(t, instance, 'chaos', 'kill-az', 'us-east-1a')
  t.is((await instance.cloudhsmCli(USER1, 'key', 'delete', '--filter', 'attr.label=signer')).status, 0)
  t.is(await running.sign(kept), 'CKR_KEY_HANDLE_INVALID')
})
