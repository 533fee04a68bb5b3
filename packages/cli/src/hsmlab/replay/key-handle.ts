import { type KeyHandle, KeyHandleCodec } from '@hsmlab/domain'

/** Parses `0x…` as CloudHSM CLI prints it, or the decimal number from audit logs. `undefined`: the text is not a key handle. */
export const handleOf = (text: string): KeyHandle | undefined => {
  const number = /^(?:0x[0-9a-fA-F]{1,16}|\d{1,16})$/.test(text) ? Number(text) : undefined
  return KeyHandleCodec.is(number) ? number : undefined
}
