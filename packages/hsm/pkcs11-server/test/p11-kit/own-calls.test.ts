import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { ownCalls } from '../../src/p11-kit/own-calls.ts'
import type { Request } from '../../src/p11-kit/served-calls.ts'
import { NO_SESSION } from '../../src/refusals.ts'

const request = (name: string, ...values: ReadonlyArray<unknown>) => ({ served: { name }, values }) as Request

test("the cancellation of any operation is the library's call", (t) => {
  for (const kind of ['Encrypt', 'Decrypt', 'Digest', 'Sign', 'Verify']) {
    t.true(ownCalls().isOwn(request(`C_${kind}Init`, 1, undefined, 0)))
    t.false(ownCalls().isOwn(request(`C_${kind}Init`, 1, { type: 1 }, 0)))
  }
})

test("only the first question after an empty list of slots is the library's call", (t) => {
  for (const [slots, expected] of [
    [0, true],
    [[], true],
    [1, false],
    [[1], false],
  ] as const) {
    const { answered, isOwn } = ownCalls()
    answered(request('C_GetSlotList'), E.right(slots))
    t.is(isOwn(request('C_GetSlotInfo', 0)), expected)
    t.false(isOwn(request('C_GetSlotInfo', 0)))
  }
})

test("the cleanup of a lost session is the library's call, unless the program calls PKCS#11 itself", (t) => {
  for (const tool of ['jce', 'pkcs11']) {
    const { nameTool, answered, isOwn } = ownCalls()
    nameTool(tool)
    answered(request('C_FindObjects', 1, 10), NO_SESSION)
    t.false(isOwn(request('C_FindObjectsFinal', 2)))
    for (const name of ['C_FindObjectsFinal', 'C_CloseSession']) t.is(isOwn(request(name, 1)), tool === 'jce')
  }
})
