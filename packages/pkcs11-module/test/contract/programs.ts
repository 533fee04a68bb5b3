import { createCipheriv } from 'node:crypto'
import { existsSync } from 'node:fs'
import test, { type ExecutionContext } from 'ava'
import { leaveOut } from '@hsmlab/ports/programs'
import { type Build, houseFor, linesOf, type Rig, type Variables, withRig } from './build.ts'
import { overBoth } from './scene.ts'

/** The headers available in Debian 12. */
const HEADERS = [
  { version: 'v2.40', path: '/usr/include/p11-kit-1/p11-kit/pkcs11.h', from: 'libp11-kit-dev' },
  { version: 'v3.0', path: '/usr/include/nss/pkcs11.h', from: 'libnss3-dev' },
]

/**
 * By OpenSSL, for the counters 1 and 2:
 * printf 'label\0\0\0\1context\0\0\1\0' | openssl mac -cipher AES-256-CBC -macopt hexkey:<64 zeros> CMAC
 */
const DERIVED = 'b00ec66cc629374a70f1bbe845e8d6bd5eb3aad0ead79b39ef6b443619b45d35'

/** Runs native/letter.c. */
export const checkWrongCalls = async (t: ExecutionContext, rig: Rig, env: Variables): Promise<void> => {
  const lines = await linesOf(rig, await rig.command('letter'), env)
  t.is(lines.at(-1), 'end ok')
  t.deepEqual(
    lines.filter((line) => !line.endsWith(' ok')),
    [],
  )
}

/** Runs native/parameters.c. It uses Ed25519, which FIPS clusters do not support. */
export const checkParameters = async (t: ExecutionContext, rig: Rig, env: Variables): Promise<void> => {
  const lines = await linesOf(rig, await rig.command('parameters'), env)
  t.is(lines.length, 9)
  t.deepEqual(
    lines.filter((line) => !line.endsWith(': ok')),
    [],
  )
}

export const programsContract = (build: Build): void => {
  overBoth(build)(
    'questions for a length end nothing, wrong calls end their operation and make nothing, shared sessions recover',
    async (t, rig, transportKind) => checkWrongCalls(t, rig, (await houseFor(t, rig, transportKind)).env),
  )

  test(
    'every mechanism parameter reaches the HSM, and the HSM-generated IV is returned',
    withRig(build, async (t, rig) => checkParameters(t, rig, (await houseFor(t, rig, 'socket', 'NON_FIPS')).env)),
  )

  for (const { version, path, from } of HEADERS) {
    test(
      `with a PKCS#11 ${version} header, all names of the counter KDF derive the SP 800-108 key`,
      withRig(build, async (t, rig) => {
        if (!existsSync(path)) return leaveOut(t, `there is no ${path} (Debian: apt-get install ${from})`)
        const program = await rig.command('derives', `-DPKCS11_HEADER="${path}"`, '-I/usr/include/nspr')
        const block = createCipheriv('aes-256-ecb', Buffer.from(DERIVED, 'hex'), null).update(Buffer.alloc(16))
        const check = block.toString('hex', 0, 3)
        t.deepEqual(await linesOf(rig, program, (await houseFor(t, rig, 'socket')).env), [check, check])
      }),
    )
  }
}
