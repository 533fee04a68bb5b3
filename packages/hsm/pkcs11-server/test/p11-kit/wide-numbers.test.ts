import test from 'ava'
import { CALLS, type CallName } from '../../src/p11-kit/calls.ts'
import { UP_TO_0_24 } from '../../src/p11-kit/dialect.ts'
import { decodeInSomeDialect } from '../../src/p11-kit/served-calls.ts'
import { createWireReader } from '../../src/p11-kit/wire-reader.ts'
import { program } from '../support/program.ts'

test("SDK 5's slot number names slot 1, and a refusal quotes any other 64-bit argument exactly", async (t) => {
  const { p11 } = await program(t)
  const call = (name: CallName, ...numbers: ReadonlyArray<bigint>) => {
    const { number, requestText } = CALLS[name]
    const values = Buffer.from(numbers.map((each) => each.toString(16).padStart(16, '0')).join(''), 'hex')
    const body = Uint8Array.of(0, 0, 0, number, 0, 0, 0, requestText.length, ...requestText, ...values)
    const { decoded } = decodeInSomeDialect(createWireReader(), body, 0, body.length, 0, UP_TO_0_24)
    return decoded !== 'malformed' && 'served' in decoded ? decoded.served.handler?.(p11, ...decoded.values) : decoded
  }
  const slot = 0x2000_0000_0000_0001n
  t.like(await call('C_GetTokenInfo', slot), { right: { label: 'hsm1' } })
  t.like(await call('C_GetSlotInfo', slot + 1n), { left: { _tag: 'CKR_SLOT_ID_INVALID' } })
  t.like(await call('C_OpenSession', slot, 6n), { _tag: 'Right' })
  t.like(await call('C_CloseAllSessions', slot), { _tag: 'Right' })
  t.like(await call('C_GetTokenInfo', 1n), { right: { sessionCount: 0 } })
  for (const wide of [2n ** 53n + 1n, 0x2000_0000_0000_0041n, 2n ** 64n - 2n, 2n ** 64n - 1n]) {
    t.like(await call('C_GetSlotInfo', wide), { left: { message: `There is no slot ${wide}.` } })
    const message = `CloudHSM does not have the mechanism 0x${wide.toString(16)}.`
    t.like(await call('C_GetMechanismInfo', 1n, wide), { left: { message } })
  }
})
