import test from 'ava'
import { followPage } from '../support/page.ts'
import { shareInstance } from '../support/shared-instance.ts'

const instance = shareInstance(test, { args: ['--strict'] })
const tools = ['openssl', 'openssl pkcs11 engine', 'pkcs11-tool'] as const

test.serial('OpenSSL creates certificates, signs and decrypts with keys in the HSM', async (t) =>
  followPage(t, await instance(), 'openssl', { tools }),
)

test.serial('a certificate authority with its keys in the HSM issues certificates and revokes them', async (t) =>
  followPage(t, await instance(), 'certificate-authority', { tools }),
)

test.serial('osslsigncode signs a Windows program with a key in the HSM', async (t) =>
  followPage(t, await instance(), 'code-signing', { tools: ['osslsigncode', 'cc', ...tools] }),
)
