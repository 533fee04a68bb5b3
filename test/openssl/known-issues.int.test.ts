import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { ownProgram } from '@hsmlab/ports/programs'
import { PIN, startInstance } from '../support/instance.ts'
import { run } from '../support/run.ts'
import { hasTools, toolOf } from '../support/tools.ts'
import { until } from '../support/until.ts'
import { makeReference } from './keys.ts'
import { newerOpenssl } from './newer-openssl.ts'

/** "Known issues for the OpenSSL Dynamic Engine" and "Known issues for all HSM instances". */

const TOOLS = ['libcloudhsm_openssl_engine.so', 'libcloudhsm_openssl_provider.so', 'openssl', 'trixie'] as const
const OAEP = '-pkeyopt rsa_padding_mode:oaep'
const OAEP_SHA256 = `${OAEP} -pkeyopt rsa_oaep_md:sha256 -pkeyopt rsa_mgf1_md:sha1`
const FAILURES = /div by zero|Digest security strength \(80\) is weaker than the key security strength \(128\)/

const prepare = async (t: ExecutionContext, args: ReadonlyArray<string>) => {
  const home = await startInstance(t, { args })
  const prefix = home.file('client')
  t.is((await home.hsmlab('install-client', '--prefix', prefix)).status, 0)
  await makeReference(t, home, 'rsa', 'rsa')
  await makeReference(t, home, 'ec', 'ec')
  await writeFile(home.file('letter'), 'noon')
  const libraries = { OPENSSL_ENGINES: join(prefix, 'engines'), OPENSSL_MODULES: join(prefix, 'lib') }
  const options = { cwd: home.folder, env: { ...home.env, ...libraries, CLOUDHSM_PIN: PIN } }
  const newer = await newerOpenssl(toolOf(t, 'trixie'), home.file('newer'))
  return {
    home,
    older: (line: string) => run(toolOf(t, 'openssl'), line.split(' '), options),
    /** Resolves to the standard output, or to the known failure. */
    openssl: async (line: string): Promise<string> => {
      const { status, stdout, text } = await run(
        line.includes('-provider') ? newer : toolOf(t, 'openssl'),
        line.split(' '),
        options,
      )
      return status === 0 ? stdout.toString() : (FAILURES.exec(text)?.[0] ?? text)
    },
    configure: (tool: string, option: string) => run(ownProgram(join(prefix, 'bin', tool)), [option], options),
  }
}

for (const isStrict of [false, true]) {
  test.serial(
    `OAEP in the engine, ECDSA with SHA-1, and the provider without OpenSSL 3.2 or HSMs ${isStrict ? 'fail by default' : 'work with --no-strict'}`,
    async (t) => {
      if (!hasTools(t, ...TOOLS)) return
      const { home, older, openssl, configure } = await prepare(
        t,
        isStrict ? ['--allow-rule', 'client-address,cluster-ca'] : ['--no-strict'],
      )
      const withKey = 'pkeyutl -engine cloudhsm -inkey rsa.key'
      t.is(await openssl('pkey -in rsa.key -pubout -out rsa.pub'), '')
      for (const padding of [OAEP, OAEP_SHA256, '-pkeyopt rsa_padding_mode:pkcs1']) {
        const fails = isStrict && padding.includes('oaep')
        const withPublicKey = 'pkeyutl -engine cloudhsm -pubin -inkey rsa.pub'
        t.is(await openssl(`${withPublicKey} -encrypt ${padding} -in letter -out sealed`), '')
        t.is(await openssl(`${withKey} -decrypt ${padding} -in sealed`), fails ? 'div by zero' : 'noon')
        t.is(await openssl(`${withKey} -encrypt ${padding} -in letter -out sealed`), fails ? 'div by zero' : '')
      }

      const weak = 'Digest security strength (80) is weaker than the key security strength (128)'
      for (const [library, tool] of [
        ['-engine', 'configure-dyn'],
        ['-provider', 'configure-openssl-provider'],
      ] as const) {
        const sign = (digest: string, key = 'ec.key') =>
          openssl(`dgst ${library} cloudhsm ${digest} -sign ${key} -out signature letter`)
        t.is(await sign('-sha1'), isStrict ? weak : '')
        if (!isStrict) continue
        t.deepEqual([await sign('-sha256'), await sign('-sha512'), await sign('-sha1', 'rsa.key')], ['', '', ''])
        t.like(await configure(tool, '--enable-ecdsa-with-weak-hash-function'), { status: 0 })
        t.is(await sign('-sha1'), '')
      }

      t.regex((await older('ecparam -engine cloudhsm -name prime256v1 -genkey')).stderr, /generated in software/)
      const list = 'list -providers -provider cloudhsm'
      const isTooOld = isStrict && /^OpenSSL 3\.[01]\./.test((await older('version')).text)
      t.regex((await older(list)).text, isTooOld ? /Z ERROR C_Initialize: .*needs OpenSSL 3\.2/ : /status: active/)
      for (const zone of 'abc') t.like(await home.hsmlab('chaos', 'kill-az', `us-east-1${zone}`), { status: 0 })
      const expected = isStrict ? /unable to load provider cloudhsm[^]*HSM/ : /status: active/
      t.regex(
        await until(
          () => openssl(list),
          (text) => expected.test(text),
        ),
        expected,
      )
    },
  )
}
