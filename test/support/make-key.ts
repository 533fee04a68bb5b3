import type { ExecutionContext } from 'ava'
import { dataOf, type Home, USER1 } from './instance.ts'

/** Generates an AES key for user1 with `cloudhsm-cli`, and resolves to its key reference. */
export const makeKey = async (t: ExecutionContext, home: Home, label: string): Promise<string> => {
  const args = ['key', 'generate-symmetric', 'aes', '--label', label, '--key-length-bytes', '32']
  const created = await home.cloudhsmCli(USER1, ...args)
  t.is(created.status, 0, created.text)
  return dataOf<Readonly<{ key: Readonly<{ 'key-reference': string }> }>>(created).key['key-reference']
}
