import { readFile, writeFile } from 'node:fs/promises'
import test from 'ava'
import { systemPrograms } from '../support/pkcs11.ts'
import { makeHome, PIN, up, USER1 } from '../support/instance.ts'

const ML_DSA = 'key generate-asymmetric-pair ml-dsa --mldsa-algorithm ML-DSA-65 --public-label a --private-label a'

test.serial('the default cluster is created in the requested mode, and keeps that mode', async (t) => {
  const home = await makeHome(t)
  const first = await up(t, home, '--mode', 'non-FIPS')
  t.regex((await home.hsmlab('status')).text, /ACTIVE {2}hsm2m\.medium {2}NON_FIPS/)
  const created = await home.cloudhsmCli(USER1, ...ML_DSA.split(' '))
  t.is(created.status, 0, created.text)
  await first.stop()

  const refused = await home.hsmlab('up', '--mode', 'FIPS', '--port', '0', '--no-console')
  t.is(refused.status, 1)
  t.regex(refused.text, /has cluster-\w+ in NON_FIPS mode, and a cluster cannot change its mode.*hsmlab reset/)
  await up(t, home)
  t.like((await home.status()).clusters, [{ clusterId: first.ready.clusters[0]?.clusterId, mode: 'NON_FIPS' }])
})

test.serial(
  'switches in hsmlab.yaml apply to clients, and persist in the data folder until they are turned off',
  async (t) => {
    const home = await makeHome(t)
    t.teardown(() => home.hsmlab('down'))
    const settings = async (tool: string): Promise<unknown> =>
      JSON.parse(await readFile(home.file(`data/etc/cloudhsm-${tool}.cfg`), 'utf8'))
    const yaml = 'certificate-storage: true\nkey-availability-check: false\nclear-key-extraction-in-software: true\n'
    await writeFile(home.file('hsmlab.yaml'), yaml)
    const running = await up(t, home)
    const programs = systemPrograms(t, { ...home, ...running })
    if (programs === undefined) return
    await programs.openssl('x509', '-in', 'data/customerCA.crt', '-outform', 'DER', '-out', 'ca.der')
    const store = () => programs.tool('--login', '--pin', PIN, '--write-object', 'ca.der', '--type', 'cert')
    t.like(await store(), { status: 0 })
    for (const tool of ['pkcs11', 'cli', 'jce', 'dyn', 'openssl-provider', 'ksp']) {
      const options = {
        disable_key_availability_check: true,
        enable_clear_key_extraction_in_software: tool === 'jce' ? true : undefined,
      }
      t.like(await settings(tool), { clusters: [{ cluster: { options } }] }, tool)
    }
    await home.configure('configure-pkcs11', '--enable-copy-object', '--log-level', 'debug')
    await running.stop()

    await writeFile(home.file('hsmlab.yaml'), 'certificate-storage: false\nkey-availability-check: false\n')
    const again = await home.hsmlab('up', '--detach', '--port', '0', '--no-console', '--key-availability-check')
    t.regex(again.text, /Switches +--copy-object --clear-key-extraction-in-software\n/)
    t.not((await store()).status, 0)
    t.like(await settings('pkcs11'), { logging: { log_level: 'debug' } })
    await home.hsmlab('down')

    await writeFile(home.file('data/etc/cloudhsm-jce.cfg'), '{')
    const refused = await home.hsmlab('up', '--port', '0', '--no-console')
    t.regex(refused.text, /switches of the clients could not be set: \S+cloudhsm-jce\.cfg.*Correct the file/s)
  },
)
