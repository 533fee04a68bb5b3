import { writeFile } from 'node:fs/promises'
import test from 'ava'
import { ENV } from '@hsmlab/ports/programs'
import { engineConfiguration } from '../support/openssl-engine.ts'
import { MODULES, requireTool } from '../support/tools.ts'
import { serveSoftToken, PIN, requireTools } from './soft-token.ts'

for (const [type, label, name] of MODULES.flatMap((each) => [
  ['rsa:2048', 'rsa', each] as const,
  ['EC:prime256v1', 'ec', each] as const,
])) {
  test.serial(
    `OpenSSL signs files and certificates with ${type} keys through its pkcs11 engine (${name})`,
    async (t) => {
      const tools = requireTools(t, name)
      if (tools === undefined || requireTool(t, 'openssl pkcs11 engine') === undefined) return
      const { openssl, pkcs11Tool, module } = tools
      const { file, succeeds } = await serveSoftToken(t)
      await writeFile(file('openssl.cnf'), engineConfiguration(module, PIN))
      await writeFile(file('message'), 'a message')
      const asUser = ['--module', module, '--login', '--pin', PIN]
      succeeds(pkcs11Tool, ...asUser, '--keypairgen', '--key-type', type, '--label', label, '--id', '0a', '--private')

      const key = `pkcs11:token=hsm1;object=${label}`
      const withEngine = (...args: ReadonlyArray<string>) =>
        succeeds(ENV, `OPENSSL_CONF=${file('openssl.cnf')}`, openssl, ...args)
      const engine = ['-engine', 'pkcs11', '-keyform', 'engine']
      withEngine('req', ...engine, '-new', '-x509', '-key', key, '-subj', '/CN=hsmlab', '-out', file('certificate.pem'))
      t.regex(succeeds(openssl, 'verify', '-CAfile', file('certificate.pem'), file('certificate.pem')).text, /OK/)

      withEngine('dgst', ...engine, '-sha256', '-sign', key, '-out', file('signature'), file('message'))
      succeeds(openssl, 'x509', '-in', file('certificate.pem'), '-noout', '-pubkey', '-out', file('public.pem'))
      const verify = ['-verify', file('public.pem'), '-signature', file('signature'), file('message')]
      t.regex(succeeds(openssl, 'dgst', '-sha256', ...verify).text, /Verified OK/)
    },
  )
}
