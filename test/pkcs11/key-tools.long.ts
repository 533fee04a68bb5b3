import test from 'ava'
import { followPage } from '../support/page.ts'
import { debian13Commands } from '../support/pkcs11.ts'
import { shareInstance } from '../support/shared-instance.ts'

const instance = shareInstance(test, { permanent: true, args: ['--strict'] })

test.serial('ssh logs in, signs and certifies with a key in the HSM', async (t) =>
  followPage(t, await instance(), 'ssh', { tools: ['ssh-agent', 'sshd', 'pkcs11-tool'], ports: [2222] }),
)

test.serial('p11tool and certtool sign and certify with a key in the HSM', async (t) =>
  followPage(t, await instance(), 'gnutls', {
    tools: ['p11tool', 'certtool', 'pkcs11-tool'],
    checks: `
$ ! p11tool --provider $M --login --generate-privkey ecdsa --label refused --outfile refused.pub pkcs11:token=hsm1
$ hsmlab why --last 1
…refuses this value of CKA_PRIVATE.`,
  }),
)

test.serial('pkcs11-tool tests the HSM, and finds no error', async (t) =>
  followPage(t, await instance(), 'pkcs11-tool', { tools: ['pkcs11-tool'] }),
)

test.serial('OpenSSL 3.5 generates keys in the HSM and uses them through its provider', async (t) => {
  const shared = await instance()
  const preparation = debian13Commands(t, shared, 'openssl-provider', ['openssl', 'pkcs11-tool'])
  if (preparation === undefined) return
  // The Debian 13 root sees only the test's folder, as /mnt. p11-kit's module would hide the provider's callback.
  const ownModule = `cp "$HSMLAB_PKCS11_MODULE" '${shared.file('module.so')}'`
  const checks = `
$ sed -i /quirks/d provider.cnf; ! openssl req -new -key ec.pem -subj /CN=Ann
$ hsmlab why --last 1
…no-session-callbacks`
  await followPage(t, shared, 'openssl-provider', {
    modulePath: '/mnt/module.so',
    preparation: `${preparation}\n${ownModule}`,
    checks,
  })
})
