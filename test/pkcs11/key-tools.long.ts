import test from 'ava'
import { followPage } from '../support/page.ts'
import { debian13Commands } from '../support/pkcs11.ts'
import { shareProduct } from '../support/shared-product.ts'

const product = shareProduct(test)

test.serial('ssh logs in, signs and certifies with a key in the HSM', async (t) =>
  followPage(t, await product(), 'ssh', { tools: ['ssh-agent', 'sshd', 'pkcs11-tool'], ports: [2222] }),
)

test.serial('p11tool and certtool create keys and certificates in the HSM', async (t) =>
  followPage(t, await product(), 'gnutls', { module: 'p11-kit-client.so', tools: ['p11tool', 'certtool'] }),
)

test.serial('pkcs11-tool tests the HSM, and finds no error', async (t) =>
  followPage(t, await product(), 'pkcs11-tool', { tools: ['pkcs11-tool'] }),
)

test.serial('OpenSSL 3.5 generates keys in the HSM and uses them through its provider', async (t) => {
  const shared = await product()
  const preparation = debian13Commands(t, shared, 'openssl-provider', ['openssl', 'pkcs11-tool'])
  if (preparation !== undefined)
    await followPage(t, shared, 'openssl-provider', { module: 'p11-kit-client.so', preparation })
})
