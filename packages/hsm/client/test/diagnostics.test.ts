import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { utf8Bytes } from '@hsmlab/base'
import { rejection } from '@hsmlab/pkcs11'
import { type ClientFiles, LENIENT, subject } from '@hsmlab/ports'
import { OPERATION, subjects } from '@hsmlab/protocol'
import { stepsOf } from '../src/calls/call-steps.ts'
import { openClientLog } from '../src/client-log.ts'
import { refuse } from './scripted/scripted-api.ts'
import { scriptedCluster } from './scripted/scripted-cluster.ts'
import { outcome, right, script } from './scripted/scripts.ts'
import { clusterWithKey, makeKey, signWith } from './scripted/with-key.ts'

test('the log follows its level and type, and moves to the terminal if its file cannot be written', async (t) => {
  for (const [logging, expected] of [
    [undefined, []],
    [{}, ['run/cloudhsm-cli.log daily ERROR text', 'run/cloudhsm-cli.log daily INFO text']],
    [{ log_level: 'error', log_file: 'own', log_interval: 'never' }, ['own never ERROR text']],
    [{ log_level: 'debug', log_type: 'term' }, ['error text', 'info text', 'debug text']],
    [{ log_file: 'full' }, ['warn no room', 'error text', 'info text']],
  ] as const) {
    const lines: string[] = []
    const add = (...parts: ReadonlyArray<string>): undefined => void lines.push(parts.join(' '))
    const clientFiles: ClientFiles = {
      configuration: async () => E.right(logging && JSON.stringify({ logging })),
      certificate: async () => E.left('missing'),
      credentials: async () => E.left('missing'),
      appendLog: (path, ...rest) => (path === 'full' ? 'no room' : add(path, ...rest)),
    }
    const log = await openClientLog({ clientFiles }, 'cli', add)
    for (const level of ['error', 'info', 'debug'] as const) log(level, 'text')
    t.deepEqual(lines, [...expected])
  }
})

test('a call that fails over is recorded with its user, key and HSM, even if it was not sampled', async (t) => {
  const { hsms, application, settled, handle, tracker } = await clusterWithKey({ hsms: 2, tracksCalls: true })
  right(await settled(signWith(application, handle)))
  hsms[0]!.cut = true
  await settled(Promise.all(hsms.map(() => signWith(application, handle))))
  const call = { name: 'sign', username: 'user1', keyHandle: handle, mechanism: 'CKM_ECDSA' }
  t.like(tracker.calls(), [
    { ...call, kind: 'usual' },
    { ...call, kind: 'asked-again' },
  ])
  t.regex(tracker.calls()[1]!.summary, /^hsm-a+ did not do it/)
})

test('a failure names the silent HSMs whose disk is full', async (t) => {
  const { hsms, application, settled, bus, clock } = await clusterWithKey({ tracksCalls: true })
  const fullDisks = hsms.slice(0, 2).map(({ member }) => member.hsmId)
  bus.serve(subject(subjects.memberships), async () => utf8Bytes(JSON.stringify({ memberships: [], fullDisks })))
  for (const hsm of hsms.slice(1)) hsm.cut = true
  await clock.advance(1100)
  t.regex(outcome(await settled(makeKey(application))), /The disk of hsm-b+ is full\.$/)
})

test('a profile counts a failover and a repeated request, but not a repeated replication', async (t) => {
  const { hsms, client, settled, handle } = await clusterWithKey({ hsms: 2 })
  const needed: string[] = []
  const application = client.openApplication('test', {
    keyAvailabilityCheck: true,
    strictness: { ...LENIENT, refuses: (leniency) => needed.push(leniency) < 0 },
  })
  right(await settled(application.login('crypto-user', 'user1', utf8Bytes('password1'))))
  for (const [name, expected] of [
    ['insertKey', ''],
    ['generateKey', 'repeated-request'],
    ['sign', 'failover'],
  ] as const) {
    let attempts = 0
    script(hsms, name, () => (attempts++ === 0 ? refuse('CKR_SESSION_CLOSED') : 'usual'))
    right(await settled(makeKey(application)))
    right(await settled(signWith(application, handle)))
    t.is(needed.splice(0).join(), expected)
  }
})

test('a hold takes one call to its HSM, and ends by itself unless it is renewed', async (t) => {
  const { hold, memberAt, clock } = scriptedCluster({ hsms: 0 })
  const wanted = memberAt(0)
  t.false(hold.set([wanted.hsmId]))
  t.deepEqual([hold.takes(memberAt(1), OPERATION.sign), hold.takes(wanted, OPERATION.login)], [false, false])
  t.deepEqual([hold.takes(wanted, OPERATION.sign), hold.takes(wanted, OPERATION.sign)], [true, false])
  await clock.advance(100)
  t.true(hold.set([wanted.hsmId]))
  await clock.advance(7999)
  t.true(hold.isHolding())
  await clock.advance(1)
  t.deepEqual([hold.isHolding(), hold.set([wanted.hsmId])], [false, false])
})

test('the steps of a refused call show who refused it', (t) => {
  for (const [hsmReturn, hasWaited, text] of [
    [163, true, 'The HSMs refuse the call'],
    [0, true, 'Works on the call, and refuses it'],
    [0, false, 'Refuses the call. No HSM is asked'],
  ] as const) {
    const notes = { name: 'C_Login', startedAt: 0, isSampled: false, hasWaited }
    const refusal = { ...rejection('CKR_PIN_INCORRECT', 'No.'), hsmReturn }
    t.like(stepsOf({ id: '1', notes, endedAt: 1, atMicros: 0, refusal }), [{ text, toMicros: 1000 }])
  }
})
