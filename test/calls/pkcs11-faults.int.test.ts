import { mkdir, symlink, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { freePort } from '@hsmlab/adapter-nats/testing'
import test, { type ExecutionContext } from 'ava'
import type { Fault } from '@hsmlab/operator-api'
import { spawn } from '@hsmlab/ports/programs'
import { makeReference, opensslIn } from '../openssl/keys.ts'
import { providerSettings } from '../openssl/settings.ts'
import { shakeHands, startServer } from '../openssl/web-server.ts'
import { ownAddress, remotePrograms } from '../support/network.ts'
import { type Programs, systemPrograms } from '../support/pkcs11.ts'
import { PIN, type Instance, USER1 } from '../support/instance.ts'
import { root } from '../support/repository.ts'
import { run } from '../support/run.ts'
import { shareInstance } from '../support/shared-instance.ts'
import { hasTools, requireTool, toolOf } from '../support/tools.ts'
import { addresses, operatorOf } from './operator.ts'

const address = ownAddress()
// Debian 12's OpenSSL is too old for AWS's provider.
const started = shareInstance(test, { args: ['--listen', address, '--allow-rule', 'provider-openssl'] })

let prepared: Promise<Instance> | undefined
/** An instance with the key pair `ec` and a digest to sign. */
const instance = (t: ExecutionContext): Promise<Instance> =>
  (prepared ??= started().then(async (home) => {
    await makeReference(t, home, 'ec', 'ec')
    await writeFile(home.file('digest'), Buffer.alloc(32, 1))
    return home
  }))

const SIGN_FAILS = { fault: 'call', function: 'C_Sign', error: 'CKR_DEVICE_ERROR' } as const
const LOGIN = ['--login', '--pin', PIN]

const WAYS: Readonly<Record<string, (t: ExecutionContext, home: Instance) => Promise<Programs | undefined>>> = {
  'the module': async (t, home) => systemPrograms(t, home, 'libhsmlab_pkcs11.so'),
  'p11-kit': async (t, home) => systemPrograms(t, home),
  TCP: (t, home) => remotePrograms(t, home, address),
}

for (const [index, [way, programsOf]] of Object.entries(WAYS).entries()) {
  test.serial(`through ${way}, each fault hits the pkcs11-tool call that the recording identifies`, async (t) => {
    const home = await instance(t)
    const programs = await programsOf(t, home)
    if (programs === undefined) return
    const { only, record } = await operatorOf(t, home)
    const id = ['--id', `0${index + 1}`]
    const make = ['--keypairgen', '--private', '--key-type', 'EC:prime256v1', ...id, '--label', `made-${index}`]
    const tool = async (...args: ReadonlyArray<string>) => (await programs.tool(...LOGIN, ...args)).text
    const sign = () => tool('--sign', '-m', 'ECDSA', ...id, '-i', home.file('digest'), '-o', home.file('signature'))
    const pairs = async () => (await tool('--list-objects', '--type', 'privkey')).split(`made-${index}`).length - 1

    const making = { fault: 'call', function: 'C_Generate*', error: 'CKR_FUNCTION_FAILED', times: 1 } as const
    await only(making)
    t.regex(await tool(...make), /C_GenerateKeyPair failed: rv = CKR_FUNCTION_FAILED/)
    t.is(await pairs(), 0)
    await only({ ...making, after: true })
    t.regex(await tool(...make), /C_GenerateKeyPair failed: rv = CKR_FUNCTION_FAILED/)
    t.is(await pairs(), 1)

    await only()
    const clean = await record(sign)
    t.true(addresses(clean).includes('C_Sign 1 OK'))
    t.false(JSON.stringify(clean).includes('password1'))
    await only({ fault: 'call', function: '*', latency: '2ms' })
    t.deepEqual(addresses(await record(sign)), addresses(clean))

    for (const { name, nth } of clean) {
      await only({ fault: 'call', function: name, nth, error: 'CKR_GENERAL_ERROR' })
      const struck = (await record(sign)).filter((call) => call.struck === true)
      t.deepEqual(addresses(struck), [`${name} ${nth} CKR_GENERAL_ERROR`])
    }
    for (const [lose, code] of [
      ['sessions', 'CKR_SESSION_HANDLE_INVALID'],
      ['login', 'CKR_USER_NOT_LOGGED_IN'],
      ['handles', 'CKR_KEY_HANDLE_INVALID'],
    ] as const) {
      await only({ fault: 'call', function: 'C_SignInit', nth: 1, lose })
      t.regex(await sign(), new RegExp(`C_SignInit failed: rv = ${code}`))
    }
  })
}

const FOUR_DIGESTS = `import os, PyKCS11
library = PyKCS11.PyKCS11Lib()
library.load(os.environ["HSMLAB_PKCS11_MODULE"])
session = library.openSession(library.getSlotList()[0])
for _ in range(4):
    try:
        digest = session.digestSession(PyKCS11.Mechanism(PyKCS11.CKM_SHA256))
    except PyKCS11.PyKCS11Error:
        print("refused")
    else:
        print(len(digest.update(b"a").final()))`

test.serial('a fault also applies to a repeated Init call that the module normally handles locally', async (t) => {
  if (!hasTools(t, 'pytest with PyKCS11', 'libhsmlab_pkcs11.so')) return
  const home = await instance(t)
  const { only } = await operatorOf(t, home)
  await only({ ...SIGN_FAILS, function: 'C_DigestInit', nth: 3 })
  const { stdout } = await run(toolOf(t, 'pytest with PyKCS11'), ['-c', FOUR_DIGESTS], { env: home.env })
  t.is(stdout.toString(), '32\n32\nrefused\n32\n')
})

/** The results of several consecutive signatures under one fault. */
const outcomes = async (sign: () => Promise<string>, count: number): Promise<string> => {
  const all: string[] = []
  for (let i = 0; i < count; i += 1) all.push(await sign())
  return all.join(' ')
}

const LIBRARIES = { engine: 'libcloudhsm_openssl_engine.so', provider: 'libcloudhsm_openssl_provider.so' } as const

for (const [kind, name] of Object.entries(LIBRARIES)) {
  test.serial(`a TLS server with the OpenSSL ${kind} fails only the handshakes that a fault hits`, async (t) => {
    const library = requireTool(t, name)
    if (library === undefined || !hasTools(t, 'openssl')) return
    const home = await instance(t)
    const { only } = await operatorOf(t, home)
    await mkdir(home.file(kind))
    await symlink(library, home.file(`${kind}/cloudhsm.so`))
    await writeFile(home.file('provider.cnf'), providerSettings('[openssl_init]\nproviders = provider_sect'))
    const [args, found] =
      kind === 'engine'
        ? [['-engine', 'cloudhsm'], { OPENSSL_ENGINES: home.file(kind) }]
        : [[], { OPENSSL_MODULES: home.file(kind), OPENSSL_CONF: home.file('provider.cnf') }]
    const env = { ...process.env, ...found, HSMLAB_DATA: home.data, CLOUDHSM_PIN: PIN }
    const [ca, port] = [home.file('ec.crt'), await freePort()]
    await opensslIn(t, home, env)('req', '-x509', ...args, '-key', 'ec.key', '-subj', '/CN=localhost', '-out', ca)
    const serve = ['s_server', ...args, '-www', '-accept', `127.0.0.1:${port}`, '-key', 'ec.key', '-cert', ca]
    await startServer(t, port, ca, [toolOf(t, 'openssl'), ...serve], { cwd: home.folder, env })
    const shake = async () => ((await shakeHands(t, port, ca)).status === 0 ? 'ok' : 'lost')

    for (const [fault, expected] of [
      [{ ...SIGN_FAILS, nth: 2 }, 'ok lost ok'],
      [{ ...SIGN_FAILS, error: 'CKR_FUNCTION_FAILED', times: 2 }, 'lost lost ok'],
      [{ ...SIGN_FAILS, nth: 2, after: true }, 'ok lost ok'],
      [{ ...SIGN_FAILS, function: 'C_SignInit', nth: 2 }, 'ok lost ok'],
      [{ ...SIGN_FAILS, function: 'C_SignInit', error: 'CKR_FUNCTION_FAILED', nth: 2, after: true }, 'ok lost ok'],
      [{ fault: 'backup', percent: 100 }, 'lost lost lost'],
      [{ fault: 'throttle' }, 'lost lost lost'],
      [{ fault: 'lose-sessions' }, 'lost ok ok'],
      [{ fault: 'lose-login' }, 'ok ok ok'],
      [{ fault: 'lose-handles' }, 'ok ok ok'],
    ] satisfies ReadonlyArray<readonly [Fault, string]>) {
      await only(fault)
      t.is(await outcomes(shake, 3), expected, JSON.stringify(fault))
    }
  })
}

test.serial('a Java program gets an exception for each fault, and signs again afterwards', async (t) => {
  const jar = requireTool(t, 'cloudhsm-jce.jar')
  if (jar === undefined) return
  const home = await instance(t)
  const { only } = await operatorOf(t, home)
  const labels = ['--public-label', 'java-public', '--private-label', 'java', '--private-attributes', 'sign=true']
  await home.cloudhsmCli(USER1, 'key', 'generate-asymmetric-pair', 'ec', '--curve', 'prime256v1', ...labels)
  const env = { ...process.env, HSMLAB_DATA: home.data, HSM_USER: 'user1', HSM_PASSWORD: 'password1' }
  const java = spawn(toolOf(t, 'java'), ['-cp', jar, join(root, 'test/calls/SignOnRequest.java'), 'java'], { env })
  t.teardown(() => java.kill('SIGKILL'))
  const lines = createInterface({ input: java.stdout })[Symbol.asyncIterator]()
  const ask = async (line = 'sign'): Promise<string> => {
    java.stdin.write(`${line}\n`)
    return String((await lines.next()).value)
  }
  t.is(await ask('find'), 'signed')
  for (const [fault, expected] of [
    [{ ...SIGN_FAILS, nth: 2 }, 'signed ProviderException signed'],
    [{ ...SIGN_FAILS, function: 'C_SignInit', nth: 1, after: true }, 'ProviderException signed signed'],
    [{ fault: 'backup', percent: 100 }, 'SignatureException SignatureException SignatureException'],
    [{ fault: 'throttle' }, 'InternalException InternalException InternalException'],
    [{ ...SIGN_FAILS, error: 'CKR_FUNCTION_FAILED', nth: 2 }, 'signed InternalException signed'],
    [{ fault: 'lose-sessions' }, 'ProviderException signed signed'],
    [{ fault: 'call', function: 'C_Sign', nth: 2, lose: 'login' }, 'signed AuthenticationException signed'],
    [{ fault: 'lose-handles' }, 'SignatureException SignatureException SignatureException'],
  ] satisfies ReadonlyArray<readonly [Fault, string]>) {
    await only(fault)
    t.is(await outcomes(ask, 3), expected, JSON.stringify(fault))
  }
  t.is(await ask('find'), 'signed')
})

test.serial('the timeline of a scenario lists PKCS#11 call faults', async (t) => {
  const home = await instance(t)
  const { record } = await operatorOf(t, home)
  const scenario = `name: struck
duration: 3s
load: [{ name: signers, kind: sign-p256, rate: 20/s }]
timeline:
  - { at: 0s, fault: call, function: C_Sign, error: CKR_FUNCTION_FAILED, nth: 2, times: 3, after: true }
assertions: [successRate: { atLeast: 100% }, errors: { atLeast: 3 }]
`
  await writeFile(home.file('struck.yaml'), scenario)
  const calls = await record(async () => {
    const { status, text } = await home.hsmlab('chaos', 'run', 'struck.yaml')
    t.is(status, 0, text)
  })
  t.is(calls.filter(({ struck }) => struck === true).length, 3)
})

test.serial('the command sets a fault, resets its count when repeated, and reports a mistyped argument', async (t) => {
  const home = await instance(t)
  const programs = systemPrograms(t, home)
  if (programs === undefined) return
  await operatorOf(t, home)
  const chaos = async (...args: ReadonlyArray<string>) => (await home.hsmlab('chaos', ...args)).text
  const login = async () => String((await programs.tool(...LOGIN, '--list-slots', '--list-objects')).status)
  for (let round = 0; round < 2; round += 1) {
    t.regex(await chaos('call', 'C_Login', '--error', 'CKR_DEVICE_ERROR', '--nth', '2'), /^On: call C_Login --error/)
    t.is(await outcomes(login, 3), '0 1 0')
  }
  t.regex(await chaos('call', 'C_Sing', '--error', 'CKR_DEVICE_ERROR'), /Did you mean C_Sign\?/)
  t.regex(await chaos('call', 'C_Sign', '--error', 'CKR_DEVICE_EROR'), /Did you mean CKR_DEVICE_ERROR\?/)
  t.regex(await chaos('call', 'C_Sign', '--nth', '1'), /call needs error, latency, lose or hang/)
})
