import { randomBytes } from 'node:crypto'
import { writeFile } from 'node:fs/promises'
import type { ExecutionContext } from 'ava'
import type { Composition } from '../support/compose/composition.ts'
import { files, type Programs } from '../support/pkcs11.ts'

/** `pkcs11-tool` signs with the key of id 01, and plain OpenSSL verifies. */
export const signsAndVerifies = async (t: ExecutionContext, instance: Composition, programs: Programs) => {
  const { asUser, openssl, seen, exportKey } = programs
  await writeFile(instance.file('message'), randomBytes(1000))
  await openssl('dgst', '-sha256', '-binary', '-out', seen('digest'), seen('message'))
  const ecdsa = ['--mechanism', 'ECDSA', '--id', '01', '--signature-format', 'openssl']
  await asUser('--sign', ...ecdsa, ...files(programs, 'digest', 'signature'))
  const check = ['dgst', '-sha256', '-verify', await exportKey('01'), '-signature', seen('signature'), seen('message')]
  t.regex(await openssl(...check), /Verified OK/)
}
