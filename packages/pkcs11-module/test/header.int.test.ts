import { createCipheriv } from 'node:crypto'
import { existsSync } from 'node:fs'
import test from 'ava'
import { execute, leaveOut } from '@hsmlab/ports/programs'
import { openHouse } from './support/house.ts'
import { compile, requireModule } from './support/native.ts'

/** In Debian 12. */
const HEADERS = [
  { version: 'v2.40', path: '/usr/include/p11-kit-1/p11-kit/pkcs11.h', from: 'libp11-kit-dev' },
  { version: 'v3.0', path: '/usr/include/nss/pkcs11.h', from: 'libnss3-dev' },
]

/**
 * By OpenSSL, for the counters 1 and 2:
 * printf 'label\0\0\0\1context\0\0\1\0' | openssl mac -cipher AES-256-CBC -macopt hexkey:<64 zeros> CMAC
 */
const DERIVED = 'b00ec66cc629374a70f1bbe845e8d6bd5eb3aad0ead79b39ef6b443619b45d35'

for (const { version, path, from } of HEADERS) {
  test(`beside a header of PKCS#11 ${version}, all names of the counter KDF derive the key of SP 800-108`, async (t) => {
    const module = requireModule(t)
    if (module === undefined) return
    if (!existsSync(path)) return leaveOut(t, `there is no ${path} (Debian: apt-get install ${from})`)
    const program = await compile('derives', `-DPKCS11_HEADER="${path}"`, '-I/usr/include/nspr')
    const env = { ...process.env, ...(await openHouse(t)).env }
    const { stdout } = await execute(program, [module, 'user1:password1'], { env })
    const block = createCipheriv('aes-256-ecb', Buffer.from(DERIVED, 'hex'), null).update(Buffer.alloc(16))
    t.is(stdout, `${block.toString('hex', 0, 3)}\n`.repeat(2))
  })
}
