import { readdir, readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { JCE_VERSION } from '@hsmlab/jce-provider'
import { ownAddress } from '../support/network.ts'
import { type Home, PIN } from '../support/instance.ts'
import { root } from '../support/repository.ts'
import { run } from '../support/run.ts'
import { shareInstance } from '../support/shared-instance.ts'
import { hasTools, requireTool, toolOf } from '../support/tools.ts'

const address = ownAddress()
// One program creates a second provider, to try a wrong password.
const instance = shareInstance(test, { args: ['--listen', address, '--allow-rule', 'second-provider'] })

const sourceOf = (name: string): string => join(root, 'test/jce', `${name}.java`)

test.serial('a Java program for CloudHSM logs in, and uses keys in the HSMs', async (t) => {
  const jar = requireTool(t, 'cloudhsm-jce.jar')
  if (jar === undefined) return
  const { data } = await instance()
  const args = ['-cp', jar, sourceOf('CloudHsmProgram'), PIN]
  const { status, text } = await run(toolOf(t, 'java'), args, { env: { ...process.env, HSMLAB_DATA: data } })
  t.is(status, 0, text)
  t.deepEqual(text.trim().split('\n'), [
    'without a login: UNAUTHENTICATED',
    'wrong password: refused',
    'second login: refused',
    'decrypted: Meet me at noon',
    'changed: refused',
    'the key itself: null',
    'SHA256withECDSA: true false true',
    'the private number: null',
    'SHA512withRSA: true false true',
    'imported, wrapped and unwrapped: true',
    'whole blocks come at once: true',
    'found by its attributes: true',
    'agreed: true',
  ])
})

const KEYS = { rsa: 'rsa:2048', pss: 'rsa-pss', ec: 'ec -pkeyopt group:P-384', ed25519: 'ed25519' } as const

/** Creates DER certificate files. Java does not support the algorithm of `unknown`, just as it lacks ML-DSA before version 24. */
const makeCertificates = async (t: ExecutionContext, { folder, file }: Home): Promise<ReadonlyArray<string>> => {
  for (const [name, key] of Object.entries(KEYS)) {
    const args = `req -x509 -subj /CN=one -noenc -keyout key -outform DER -out ${name} -newkey ${key}`
    t.like(await run(toolOf(t, 'openssl'), args.split(' '), { cwd: folder }), { status: 0 })
  }
  const ed25519 = (await readFile(file('ed25519'))).toString('hex')
  await writeFile(file('unknown'), ed25519.replaceAll('06032b6570', '06032b6501'), 'hex')
  return [...Object.keys(KEYS), 'unknown']
}

test.serial(
  "on the boot class path, the installed jar behaves like CloudHSM's provider, and its errors give the reason",
  async (t) => {
    if (!hasTools(t, 'cloudhsm-jce.jar', 'openssl')) return
    const home = await instance()
    const { version } = await home.asked<{ version: string }>('install-client', '--prefix', home.file('client'))
    const jars = [version, JCE_VERSION].map((each) => `cloudhsm-jce-${each}.jar`)
    t.deepEqual(await readdir(home.file('client/java')), jars.toSorted())
    await home.configure('configure-pkcs11', '--log-file', home.file('instance.log'))
    const certificates = await makeCertificates(t, home)
    const args = [
      '-Xbootclasspath/a:client/lib/cloudhsm-jce.jar',
      '-cp',
      `client/java/${jars[1]}`,
      sourceOf('CloudHsmHabits'),
      ...certificates,
    ]
    const env = { ...process.env, HSMLAB_DATA: home.data, HSM_USER: 'user1', HSM_PASSWORD: 'password1' }
    const { status, text } = await run(toolOf(t, 'java'), args, { cwd: home.folder, env })
    t.is(status, 0, text)
    for (const line of [
      /^HMAC: true$/m,
      /^the IV of the HSM: noon$/m,
      ...certificates.map((name) => new RegExp(`^${name} is copied: true$`, 'm')),
      /^the given IV: AEADBadTagException: .*ignores a given one/m,
      /^half a block: IllegalBlockSizeException: .*use PKCS5Padding/m,
      /^SIGN is false: SignatureException: .*An attempt has been made to use a key .*CKR_KEY_FUNCTION_NOT_PERMITTED/m,
      /^no value: InvalidKeySpecException: .*Attributes being specified are incomplete: /m,
      /^DESede: InternalException: .*FIPS mode.*--mode NON_FIPS/m,
      /^a wrong password: FailedLoginException: Incorrect credentials are passed for this operation: .*\(.+\)$/m,
    ]) {
      t.regex(text, line)
    }
    const log = await readFile(home.file('client/run/cloudhsm-jce.log'), 'utf8')
    t.regex(log, /INFO AES-GCM [^]*ERROR IllegalBlockSizeException: [^]*ERROR KeyStoreException: [^]*ERROR C_Login: /)
    t.false(log.includes('not the password'))
    const heard = await readFile(home.file('instance.log'), 'utf8')
    t.regex(heard, /ERROR Cipher: CKR_ARGUMENTS_BAD: IllegalBlockSizeException: /, 'the instance hears of them too')
  },
)
