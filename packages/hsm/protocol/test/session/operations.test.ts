import test from 'ava'
import { utf8Bytes, utf8Text } from '@hsmlab/base'
import type { CommandId, KeyHandle, Username } from '@hsmlab/domain'
import {
  BEAT_ROW_OPERATION,
  bodiesOf,
  channelPrologue,
  controlPrologue,
  OPERATION_NAMES,
  operationOf,
  type OperationName,
  OPERATIONS,
  type OperationRules,
  staticKeyStatement,
  TRACE_ROW_OPERATION,
} from '../../src/index.ts'

const namesWith = (fits: (rules: OperationRules) => boolean): ReadonlyArray<OperationName> =>
  OPERATION_NAMES.filter((name) => fits(OPERATIONS[name])).toSorted()

test('every operation has a unique code that fits into a byte', (t) => {
  const codes = [BEAT_ROW_OPERATION, TRACE_ROW_OPERATION, ...OPERATION_NAMES.map((name) => OPERATIONS[name].code)]
  t.is(new Set(codes).size, codes.length)
  t.true(codes.every((code) => Number.isInteger(code) && code > 0 && code < 256))
  for (const name of OPERATION_NAMES) t.is(operationOf(OPERATIONS[name].code)?.name, name)
  t.is(operationOf(255), undefined)
})

test('every operation that changes an HSM or its log returns its first response on a retry', (t) => {
  const reads = ['findKeys', 'getKey', 'hsmInfo', 'keyDigest', 'listTokens', 'listUsers', 'membership', 'mtlsPolicy']
  const more = [
    'certifyDoor',
    'decrypt',
    'encrypt',
    'extractUser',
    'quorumPolicy',
    'random',
    'revealKey',
    'sign',
    'userChange',
    'verify',
  ]
  const recomputed = namesWith(({ retry }) => retry === 'recomputed')
  t.deepEqual(recomputed, [...reads, ...more].toSorted() as ReadonlyArray<OperationName>)
})

test('every logged operation has a processing cost', (t) => {
  t.deepEqual(
    namesWith(({ retry, cost }) => retry === 'logged' && cost === 'none'),
    [],
  )
})

test('requests with a password or a clear key are secret', (t) => {
  t.deepEqual(
    namesWith(({ isSecret }) => isSecret),
    ['changePassword', 'createKey', 'createUser', 'login'],
  )
})

test('the decoder drops members that an operation does not have', (t) => {
  t.deepEqual(OPERATIONS.getKey.request.decode(utf8Bytes('{"handle":1,"password":"p"}')), { handle: 1 as KeyHandle })
})

test('a body of the wrong shape is rejected, and an empty body decodes as an empty object', (t) => {
  const { request } = bodiesOf('deleteUser')
  for (const text of ['', '[]', 'null', '{"username":1}', 'no JSON']) t.is(request.decode(utf8Bytes(text)), undefined)
  const wanted = { commandId: 'a' as CommandId, username: 'alice' as Username, role: 'admin' } as const
  t.is(utf8Text(request.encode(wanted)), '{"commandId":"a","role":"admin","username":"alice"}')
  t.deepEqual(bodiesOf('userChange').reply.decode(new Uint8Array(0)), {})
})

test('signed and bound texts begin with their purpose and version', (t) => {
  const [cluster, hsm] = ['cluster-aaaaaaaaaaa', 'hsm-aaaaaaaaaaa']
  t.is(channelPrologue(cluster, hsm), 'hsmlab channel 1\ncluster-aaaaaaaaaaa\nhsm-aaaaaaaaaaa\n')
  t.is(staticKeyStatement(cluster, hsm, 'AAAA'), 'hsmlab static key 1\ncluster-aaaaaaaaaaa\nhsm-aaaaaaaaaaa\nAAAA\n')
  t.is(controlPrologue('us-east-1a'), 'hsmlab control 1\nus-east-1a\n')
})
