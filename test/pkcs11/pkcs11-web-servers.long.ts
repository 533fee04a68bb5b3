import { chmod } from 'node:fs/promises'
import test from 'ava'
import { followPage } from '../support/page.ts'
import { startInstance } from '../support/instance.ts'

const tools = ['openssl', 'openssl pkcs11 engine', 'pkcs11-tool'] as const

test.serial('nginx serves TLS with keys in the HSM during a zone outage and after an hsmlab restart', async (t) => {
  const instance = await startInstance(t, { permanent: true })
  t.teardown(() => instance.hsmlab('down')) // The page starts another instance.
  await followPage(t, instance, 'nginx', { tools: ['nginx', ...tools], ports: [8443] })
})

test.serial('Apache serves TLS with keys in the HSM, and repeated handshakes succeed after an HSM dies', async (t) => {
  const instance = await startInstance(t, { permanent: true })
  await chmod(instance.folder, 0o711) // Apache's workers are not root, and must traverse this folder to reach the socket.
  await followPage(t, instance, 'apache', { module: 'p11-kit-client.so', tools: ['apache2', ...tools], ports: [8444] })
})

test.serial('in strict mode, nginx and Apache serve TLS while no HSM is lost', async (t) => {
  const instance = await startInstance(t, { permanent: true, args: ['--strict'] })
  await chmod(instance.folder, 0o711)
  await followPage(t, instance, 'nginx', { tools: ['nginx', ...tools], ports: [8443], upTo: 'Lose a zone' })
  await followPage(t, instance, 'apache', { tools: ['apache2', ...tools], ports: [8444], upTo: 'Lose an HSM' })
})
