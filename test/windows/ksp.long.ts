import { existsSync } from 'node:fs'
import { readFile, writeFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { closeWine } from '@hsmlab/ports/wine'
import { agreement, loseZone, succeeds } from '../support/cluster.ts'
import { ownAddress } from '../support/network.ts'
import { type Arguments, dataOf, type Home, USER1 } from '../support/instance.ts'
import { homeOnWindows } from './home.ts'
import { requireConnected, requireMachine, signs } from './ksp/machine.ts'

/** Microsoft's .NET calls the key storage provider under Wine, through a stand-in for ncrypt.dll. OpenSSL verifies the results. */

test.after.always(closeWine)

const [NTE_EXISTS, NTE_BAD_KEYSET, NTE_FAIL, NTE_NOT_SUPPORTED] = [
  '0x8009000f',
  '0x80090016',
  '0x80090020',
  '0x80090029',
]

const keyCount = async ({ cloudhsmCli }: Home): Promise<number> =>
  dataOf<Readonly<{ total_key_count: number }>>(await cloudhsmCli(USER1, 'key', 'list')).total_key_count

const generate = async (t: ExecutionContext, { cloudhsmCli }: Home, label: string, ...args: Arguments) => {
  const labels = ['--public-label', `${label}-public`, '--private-label', label]
  const { status, text } = await cloudhsmCli(USER1, 'key', 'generate-asymmetric-pair', ...args, ...labels)
  t.is(status, 0, text)
}

const P256 = ['ec', '--curve', 'secp256r1']
const SIGNING = ['--private-attributes', 'sign=true']

test.serial('.NET creates, lists, uses and deletes keys of every algorithm while a zone is lost', async (t) => {
  const machine = await requireConnected(t)
  if (machine === undefined) return
  const { instance, env } = machine
  const dotnet = machine.startDotnet(env)
  t.is(await dotnet('create', 'Zoë 山', 'RSA'), 'Zoë 山: RSA 2048; Decryption, Signing; None')
  await signs(t, machine, dotnet, ['Zoë 山'])
  await loseZone(t, instance, 'us-east-1a')
  t.is(await dotnet('create', 'rsa', 'RSA', '4096', 'signing', 'exportable'), 'rsa: RSA 4096; Signing; AllowExport')
  for (const bits of [256, 384, 521]) {
    t.is(await dotnet('create', `p${bits}`, `ECDSA_P${bits}`), `p${bits}: ECDSA_P${bits} ${bits}; Signing; None`)
  }
  t.is(await dotnet('list'), 'Zoë 山,p256,p384,p521,rsa')
  const other = machine.startDotnet(env)
  const uses = [['Zoë 山', 'pkcs1'], ['rsa', 'pss'], ['p256'], ['p384'], ['p521']] as const
  for (const [name, padding = 'none'] of uses) {
    t.regex(await other('open', name), /^.+: \w+ \d+;/)
    for (const hash of ['SHA256', 'SHA384', 'SHA512']) await signs(t, machine, other, [name, hash, padding])
    t.is(await dotnet('verify', name, 'SHA512', padding, 'message', 'signature'), 'True')
    t.is(await dotnet('verify', name, 'SHA512', padding, 'public.pem', 'signature'), 'False')
  }
  t.is(await dotnet('create', '', 'ECDSA_P256'), NTE_NOT_SUPPORTED)
  t.is(await dotnet('private', 'rsa'), NTE_NOT_SUPPORTED)
  t.is(await dotnet('decrypt', 'Zoë 山'), NTE_NOT_SUPPORTED)
  t.is(await dotnet('create', 'rsa', 'ECDSA_P256'), NTE_EXISTS)
  t.is(await dotnet('create', 'rsa', 'ECDSA_P256', 'overwrite'), 'rsa: ECDSA_P256 256; Signing; None')
  t.is(await keyCount(instance), 10)
  for (const [name] of uses) t.is(await dotnet('delete', name), 'done')
  t.deepEqual([await other('exists', 'rsa'), await other('list'), await keyCount(instance)], ['False', '', 0])
})

test.serial(
  '.NET issues a CA certificate and a certificate under it, and signs CMS, while a zone is lost',
  async (t) => {
    const machine = await requireConnected(t)
    if (machine === undefined) return
    const { instance, env, openssl } = machine
    const dotnet = machine.startDotnet(env)
    await dotnet('create', 'signer', 'RSA', '3072')
    await loseZone(t, instance, 'us-east-1b')
    for (const algorithm of ['RSA', 'ECDSA_P384']) {
      await dotnet('create', algorithm, algorithm)
      t.is(await dotnet('issue', algorithm, algorithm), 'done')
      t.is(await dotnet('issue', 'signer', algorithm), 'done')
      const trust = ['-CAfile', `${algorithm}.crt`]
      t.is(await openssl('verify', '-check_ss_sig', ...trust, 'signer.crt'), 'signer.crt: OK\n')
      t.is(await dotnet('cms', 'signer', 'message', 'signed.der'), 'done')
      const verified = await openssl('cms', '-verify', '-inform', 'DER', '-in', 'signed.der', ...trust)
      t.regex(verified, /^A message to sign.*Verification successful/)
    }
    await succeeds(t, instance, 'chaos', 'heal')
    await agreement(instance, 3)
  },
)

test.serial('keys of cloudhsm-cli are opened by their label, and the HSMs enforce their attributes', async (t) => {
  const machine = await requireConnected(t, '--mode', 'NON_FIPS')
  if (machine === undefined) return
  const { instance, env, log, cwd } = machine
  const RSA = ['rsa', '--modulus-size-bits', '2304', '--public-exponent', '65537']
  await generate(t, instance, 'rsa', ...RSA, ...SIGNING)
  await generate(t, instance, 'no-signing', ...P256)
  await generate(t, instance, 'koblitz', 'ec', '--curve', 'secp256k1', ...SIGNING)
  await generate(t, instance, 'lattice', 'ml-dsa', '--mldsa-algorithm', 'ML-DSA-44')
  const dotnet = machine.startDotnet(env)
  t.is(await dotnet('list'), 'no-signing,rsa')
  t.regex(await dotnet('open', 'rsa'), /^rsa: RSA 2304; Signing;/)
  await signs(t, machine, dotnet, ['rsa'])
  const file = ['--encoding', 'pem', '--path', instance.file('own.pem'), '--filter', 'attr.label=rsa-public']
  await instance.cloudhsmCli(USER1, 'key', 'generate-file', ...file)
  t.is(await readFile(join(cwd, 'public.pem'), 'utf8'), (await readFile(instance.file('own.pem'), 'utf8')).trim())
  await generate(t, instance, 'half', ...P256, ...SIGNING)
  t.is((await instance.cloudhsmCli(USER1, 'key', 'delete', '--filter', 'attr.label=half-public')).status, 0)
  await dotnet('open', 'half')
  await signs(t, machine, dotnet, ['half'])
  await dotnet('open', 'no-signing')
  t.is(await dotnet('sign', 'no-signing', 'SHA256', '', 'message', 'signature'), NTE_FAIL)
  t.regex(await readFile(log, 'utf8'), /ERROR NCryptSignHash: NTE_FAIL: .*CKA_SIGN/)
  await generate(t, instance, 'rsa', ...P256)
  for (const name of ['rsa', 'koblitz', 'lattice', 'missing']) t.is(await dotnet('open', name), NTE_BAD_KEYSET)
  for (const name of ['rsa', 'lattice']) {
    await dotnet('create', name, 'ECDSA_P256', 'overwrite')
    t.is(await dotnet('open', name), `${name}: ECDSA_P256 256; Signing; None`)
  }
})

test.serial('injected faults, hsmlab why and the count of key uses cover the provider', async (t) => {
  const machine = await requireConnected(t)
  if (machine === undefined) return
  const { instance, env, log } = machine
  const dotnet = machine.startDotnet(env)
  await dotnet('create', 'counted', 'ECDSA_P256')
  await succeeds(t, instance, 'chaos', 'call', 'C_Sign', '--error', 'CKR_DEVICE_ERROR', '--times', '1')
  t.is(await dotnet('sign', 'counted', 'SHA256', '', 'message', 'signature'), NTE_FAIL)
  await signs(t, machine, dotnet, ['counted'])
  for (const loss of ['lose-login', 'lose-handles']) {
    await succeeds(t, instance, 'chaos', loss)
    t.is(await dotnet('list'), 'counted', loss)
    await succeeds(t, instance, 'chaos', loss)
    await signs(t, machine, dotnet, ['counted'])
  }
  await succeeds(t, instance, 'chaos', 'lose-sessions')
  t.is(await dotnet('list'), NTE_FAIL)
  await signs(t, machine, dotnet, ['counted'])
  t.is(await dotnet('open', 'missing'), NTE_BAD_KEYSET)
  const why = (await instance.hsmlab('why', '--last', '50')).text.replaceAll(/\s+/g, ' ')
  t.regex(why, /C_Sign.*CKR_DEVICE_ERROR/)
  t.regex(why, /NCryptOpenKey.*NTE_BAD_KEYSET: The user in CLOUDHSM_PIN has 0 private keys with the label "missing"/)
  t.regex(await readFile(log, 'utf8'), /ERROR NCryptOpenKey: .*NTE_BAD_KEYSET/)
  t.regex((await instance.hsmlab('audit', 'key', 'counted')).text, /user1 +pwsh\.exe +sign +4 /)
})

test.serial('a missing or wrong login fails with its cause in the log, and without the password', async (t) => {
  const machine = await requireConnected(t)
  if (machine === undefined) return
  for (const CLOUDHSM_PIN of [undefined, 'user1:not-the-password']) {
    t.is(await machine.startDotnet({ ...machine.env, CLOUDHSM_PIN })('open', 'any'), NTE_FAIL)
  }
  const log = await readFile(machine.log, 'utf8')
  t.regex(log, /NCryptOpenKey: NTE_FAIL: CLOUDHSM_PIN is not set.*set_cloudhsm_credentials\.exe/)
  t.regex(log, /NCryptOpenKey: NTE_FAIL: The user or password in CLOUDHSM_PIN is wrong/)
  t.notRegex(log, /not-the-password/)
})

test.serial('every function answers null pointers, short buffers and stale handles with an error', async (t) => {
  const machine = await requireConnected(t)
  if (machine === undefined) return
  const { wine, compile, env, cwd, instance } = machine
  const { status, text } = await wine.run(await compile('calls'), [], { cwd, env })
  t.regex(text, /^\d{3} checks\n$/)
  t.deepEqual([status, await keyCount(instance)], [0, 0])
})

test.serial("the registration calls Windows' functions for both names, and reports missing rights", async (t) => {
  const machine = await requireMachine(t)
  if (machine === undefined) return
  const program = await machine.compile('registration')
  const names = ['CloudHSM', 'Cavium'].map((name) => `${name} Key Storage Provider`)
  const list = '1 0 10001 KEY_STORAGE'
  const calls = [
    ...names.map(
      (name) =>
        `register ${name} 1 cloudhsm_ksp.dll 10001 KEY_STORAGE\nadd function ${list} ffffffff\nadd ${name} ${list} ffffffff\n`,
    ),
    ...names.map((name) => `remove ${name} ${list}\nunregister ${name}\n`),
  ]
  t.like(await machine.wine.run(program, ['0']), { status: 0, text: calls.join('') })
  const denied = await machine.wine.run(program, ['c0000022'])
  t.is(denied.status, 2)
  t.regex(denied.stderr, /^BCryptRegisterProvider failed .*: access is denied\. Run this in an administrator's prompt/)
})

test.serial(
  'the installed provider logs in from Credential Manager, works over the pipe and TCP, and is removed',
  async (t) => {
    const machine = await requireMachine(t)
    const home = machine && (await homeOnWindows(t))
    if (machine === undefined || home === undefined) return
    const { wine, cwd, library } = machine
    const programs = 'C:\\Program Files\\Amazon\\CloudHSM'
    const type = async (line: string): Promise<void> => {
      await writeFile(join(cwd, 'line.cmd'), `@${line}\r\n`)
      const env = { WINEPATH: dirname(home.windows.nodePath.replaceAll('\\', '/')) }
      const { status, text } = await wine.run('cmd', ['/c', 'line.cmd'], { cwd, env })
      t.is(status, 0, text)
    }
    const other = 'HKLM\\SYSTEM\\CurrentControlSet\\Control\\Cryptography\\Providers\\Cavium Key Storage Provider\\UM'
    await type(`reg add "${other}" /v Image /d other.dll /f`)
    const refused = await home.hsmlab('install-client')
    t.is(refused.status, 1)
    t.regex(refused.text, /did not register .*: Another library is registered as "Cavium Key Storage Provider"/)
    await type(`reg delete "${other}" /f`)
    t.regex((await home.hsmlab('install-client')).text, /Registered "CloudHSM Key Storage Provider"/)
    await type(`"${programs}\\tools\\set_cloudhsm_credentials.exe" --username user1 --password password1`)
    await type(`"${programs}\\bin\\configure-ksp" --log-level debug --enable-sdk3-compatibility-mode`)

    const address = ownAddress()
    // The client has been configured without an address, and uses the pipe at first.
    await home.up('--listen', address, '--allow-rule', 'client-address')
    await writeFile(join(cwd, 'ca.crt'), await readFile(join(home.data, 'customerCA.crt')))
    await type(`"${programs}\\bin\\configure-ksp" --hsm-ca-cert ca.crt`)
    const overPipe = machine.startDotnet({ HSMLAB_DATA: wine.path(home.data) })
    t.is(await overPipe('create', 'installed', 'ECDSA_P256'), 'installed: ECDSA_P256 256; Signing; None')
    await loseZone(t, home, 'us-east-1c')
    await signs(t, machine, overPipe, ['installed'])

    await type(`"${programs}\\bin\\configure-ksp" -a ${address}`)
    const overTcp = machine.startDotnet({})
    await overTcp('open', 'installed')
    await signs(t, machine, overTcp, ['installed'])
    const log = await readFile(join(wine.driveC, 'ProgramData/Amazon/CloudHSM/run/cloudhsm-ksp.log'), 'utf8')
    t.is(log.match(/DEBUG NCryptOpenKey: ERROR_SUCCESS|DEBUG NCryptFinalizeKey: ERROR_SUCCESS/g)?.length, 2)

    t.deepEqual([await overPipe('exit'), await overTcp('exit')], ['0', '0'])
    // Wine's function for the removal fails, if there is a registration to remove.
    await type(`reg add "${other}" /v Image /d cloudhsm_ksp.dll /f`)
    t.regex((await home.hsmlab('install-client', '--remove')).text, /did not unregister .* No file was removed/)
    t.true(existsSync(library))
    await type(`reg delete "${other}" /f`)
    await succeeds(t, home, 'install-client', '--remove')
    t.false(existsSync(library))
  },
)
