import { existsSync, readdirSync } from 'node:fs'
import { mkdtemp, readFile, writeFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { NODE } from '@hsmlab/ports/programs'
import { closeWine, type WineProcess, type WineResult } from '@hsmlab/ports/wine'
import { ownAddress } from '../support/network.ts'
import { PIN, USER1, type Arguments } from '../support/instance.ts'
import { root } from '../support/repository.ts'
import { run } from '../support/run.ts'
import { hasTools, optionalTool, toolOf } from '../support/tools.ts'
import { until } from '../support/until.ts'
import { ANY_PORTS, onWindows } from '../support/windows.ts'

/** The Windows JDK signs with keys from hsmlab on Node for Windows, and the Linux JDK verifies. */

test.after.always(closeWine)

/** How Java's tools use the HSMs: by SunPKCS11 with a DLL, or by the jar of the JCE provider. */
type Provider = Readonly<{ library: string } | { jar: string }>

const PROVIDER_CLASS = 'com.amazonaws.cloudhsm.jce.provider.CloudHsmProvider'
const SUN_OPTIONS = ['--enable-certificate-storage', '--enable-copy-object']
const SIGNING = 'attributes(generate, CKO_PRIVATE_KEY, *) = {\r\nCKA_SIGN = true\r\n}'

const onWindowsWithJava = async (t: ExecutionContext) => {
  const jdk = optionalTool(t, 'JDK for Windows')
  const windows = jdk && hasTools(t, 'cloudhsm-jce.jar', 'x86_64-w64-mingw32-gcc') ? await onWindows(t) : undefined
  if (jdk === undefined || windows === undefined) return undefined
  const { wine } = windows
  const passes = (result: Pick<WineResult, 'status' | 'text'>): string => {
    if (result.status !== 0) throw new Error(`it ended with ${result.status}: ${result.text}`)
    return result.text
  }
  passes(await run(NODE, [join(root, 'packages/pkcs11-module/build.mjs'), '--ready-made', 'win32-x64']))
  // Java's own tools take only paths of the system's code page. No data folder is above this one.
  const cwd = await mkdtemp(join(wine.driveC, 'java '))
  const env: NodeJS.ProcessEnv = {
    WINEPATH: wine.path(dirname(toolOf(t, 'Node for Windows'))),
    HSM_USER: 'user1',
    HSM_PASSWORD: 'password1',
    CLOUDHSM_ROLE: USER1.role,
    CLOUDHSM_PIN: USER1.pin,
  }
  const start = (tool: string, ...args: Arguments): WineProcess =>
    wine.start(join(jdk, `${tool}.exe`), args, { cwd, env })
  const java = (tool: string, ...args: Arguments): Promise<WineResult> =>
    wine.run(join(jdk, `${tool}.exe`), args, { cwd, env })
  const ofLinux = async (tool: 'jar' | 'javac' | 'keytool' | 'jarsigner', ...args: Arguments): Promise<string> =>
    passes(await run(toolOf(t, tool), args, { cwd }))

  const storeOf = async (provider: Provider): Promise<Arguments> => {
    if ('jar' in provider) {
      const store = ['-keystore', 'keys.store', '-storetype', 'CLOUDHSM', '-storepass', 'changeit']
      return [...store, '-providerClass', PROVIDER_CLASS, '-J-classpath', `-J${provider.jar}`]
    }
    const library = JSON.stringify(provider.library)
    await writeFile(join(cwd, 'hsm.cfg'), `name = hsm\r\nlibrary = ${library}\r\nslotListIndex = 0\r\n${SIGNING}\r\n`)
    const store = ['-keystore', 'NONE', '-storetype', 'PKCS11', '-storepass', PIN]
    return [...store, '-addprovider', 'SunPKCS11', '-providerArg', 'hsm.cfg']
  }

  /** keytool generates a key, and jarsigner signs with it. */
  const signsJar = async (provider: Provider, alias: string): Promise<void> => {
    const store = await storeOf(provider)
    const maker = 'jar' in provider ? ['-keypass', 'changeit'] : ['-providerName', 'SunPKCS11-hsm']
    const key = ['-alias', alias, '-keyalg', 'EC', '-groupname', 'secp256r1', '-dname', `CN=${alias}`]
    passes(await java('keytool', '-genkeypair', ...store, ...maker, ...key))
    passes(await java('keytool', '-exportcert', ...store, '-alias', alias, '-file', 'signer.crt'))
    await ofLinux('jar', '--create', '--file', `${alias}.jar`, 'signer.crt')
    passes(await java('jarsigner', ...store, `${alias}.jar`, alias))
    const trusted = ['-keystore', `${alias}.p12`, '-storepass', 'changeit']
    await ofLinux('keytool', '-importcert', '-noprompt', '-alias', alias, '-file', 'signer.crt', ...trusted)
    t.regex(await ofLinux('jarsigner', '-verify', '-strict', ...trusted, `${alias}.jar`, alias), /jar verified/)
    // Checks that the key is in the HSMs, because jarsigner would also accept a key in a file.
    const login = { CLOUDHSM_ROLE: USER1.role, CLOUDHSM_PIN: USER1.pin }
    const created = passes(
      await windows.cloudhsmCli(['key', 'list', '--filter', 'attr.class=private-key'], { env: login }),
    )
    t.regex(
      created,
      new RegExp(`"total_key_count": ${readdirSync(cwd).filter((name) => name.endsWith('.p12')).length}`),
    )
  }

  /** Runs SignAlong.java. */
  const signAlong = async (...args: Arguments) => {
    const jar = toolOf(t, 'cloudhsm-jce.jar')
    await ofLinux(
      'javac',
      '-Xlint:all',
      '-Werror',
      '--release',
      '17',
      '-cp',
      jar,
      '-d',
      '.',
      join(root, 'test/windows/SignAlong.java'),
    )
    const { printed, ended, kill } = start('java', '-cp', `.;${wine.path(jar)}`, 'SignAlong', ...args)
    t.teardown(() => kill('SIGKILL'))
    return {
      /** Waits for new lines of this kind. */
      prints: async (lines: RegExp): Promise<void> => {
        const before = printed().stdout.length
        const hasThem = (result: WineResult): boolean =>
          result.status !== null || lines.test(result.stdout.slice(before))
        t.is((await until(async () => printed(), hasThem)).status, null, printed().text)
      },
      printed: (): string => printed().text,
      stop: async (): Promise<string> => {
        await writeFile(join(cwd, 'stop'), '')
        return passes(await ended)
      },
    }
  }

  return {
    ...windows,
    cwd,
    env,
    passes,
    java,
    storeOf,
    signsJar,
    signAlong,
    /** Runs a command line in cmd. */
    cmd: async (line: string): Promise<WineResult> => {
      await writeFile(join(cwd, 'typed.cmd'), `@${line}\r\n`)
      return wine.run('cmd', ['/c', 'typed.cmd'], { cwd, env })
    },
  }
}

const SIGNS_ON = /(signed\n){24}/

test('keytool and jarsigner sign through SunPKCS11 with the DLL while a zone is lost', async (t) => {
  const windows = await onWindowsWithJava(t)
  if (windows === undefined) return
  const { json, node, script, passes, env, signsJar, signAlong } = windows
  await json('up', '--detach', ...ANY_PORTS)
  passes(await node([script('configure-pkcs11'), ...SUN_OPTIONS]))
  const { HSMLAB_PKCS11_MODULE: library = '', HSMLAB_DATA } = await json('env')
  Object.assign(env, { HSMLAB_DATA })
  await json('chaos', 'kill-az', 'us-east-1a')
  await signsJar({ library }, 'sun')

  await json('chaos', 'heal')
  const signer = await signAlong('sun', 'hsm.cfg')
  await signer.prints(SIGNS_ON)
  await json('chaos', 'kill-az', 'us-east-1b')
  await signer.prints(SIGNS_ON)
  t.regex(await signer.stop(), /^(signed\n)+$/)
})

test('keytool and jarsigner sign through the JCE provider while a zone is lost, and threads share its pipe', async (t) => {
  const windows = await onWindowsWithJava(t)
  if (windows === undefined) return
  const { wine, json, folder, env, signsJar, signAlong } = windows
  // Each thread of SignAlong creates a provider, to open many pipes at once.
  const up = () => json('up', '--detach', ...ANY_PORTS, '--allow-rule', 'second-provider')
  await up()
  // The home folder of Windows is not HOME. Wine sets USERPROFILE itself.
  env['HSMLAB_DATA'] = `~\\..\\..${wine.path(folder).slice('C:'.length)}\\.hsmlab`
  env['HOME'] = '/nowhere'
  await json('chaos', 'kill-az', 'us-east-1a')
  await signsJar({ jar: wine.path(toolOf(t, 'cloudhsm-jce.jar')) }, 'jce')

  await json('chaos', 'heal')
  const signer = await signAlong('jce')
  await signer.prints(SIGNS_ON)
  await json('chaos', 'kill-az', 'us-east-1b')
  await signer.prints(SIGNS_ON)
  t.regex(signer.printed(), /^(signed\n)+\w*$/)
  await json('down')
  await signer.prints(/^failed: .*no hsmlab answers at \\\\\.\\pipe\\hsmlab-/m)
  await up()
  await signer.prints(SIGNS_ON)
  t.notRegex(await signer.stop(), /wrong/)
})

test('the JCE provider reports invalid environment variables', async (t) => {
  const windows = await onWindowsWithJava(t)
  if (windows === undefined) return
  const { wine, cwd, env, java, storeOf } = windows
  const store = await storeOf({ jar: wine.path(toolOf(t, 'cloudhsm-jce.jar')) })
  const refusal = async (variables: NodeJS.ProcessEnv): Promise<string> => {
    Object.assign(env, variables)
    return (await java('keytool', '-list', '-v', ...store)).text
  }
  t.regex(await refusal({ HSMLAB_DATA: '"C:\\in quotes"' }), /HSMLAB_DATA is not a path/)
  t.regex(await refusal({ HSMLAB_DATA: 'C:\\nothing' }), /no hsmlab answers in C:\\nothing; is it up/)
  await writeFile(join(cwd, 'file'), 'kept')
  t.regex(await refusal({ HSMLAB_PKCS11_SOCKET: 'file' }), /a named pipe begins with/)
  t.is(await readFile(join(cwd, 'file'), 'utf8'), 'kept')
})

test("the client in AWS's folders works over the pipe and over TCP, and can be removed", async (t) => {
  const windows = await onWindowsWithJava(t)
  if (windows === undefined) return
  const { wine, json, hsmlab, folder, env, passes, cmd, signsJar } = windows
  const [programs, shared] = ['C:\\Program Files\\Amazon\\CloudHSM', 'C:\\ProgramData\\Amazon\\CloudHSM']
  const sharedHere = join(wine.driveC, 'ProgramData/Amazon/CloudHSM')
  const type = async (tool: string, ...args: Arguments): Promise<string> =>
    passes(await cmd(`"${programs}\\bin\\${tool}" ${args.join(' ')}`))
  const providers = [{ library: `${programs}\\lib\\cloudhsm_pkcs11.dll` }, { jar: `${programs}\\java\\*` }] as const

  t.regex(passes(await hsmlab(['install-client'])), /OpenSSL engine or provider cloudhsm needs Linux.* WSL 2/)
  t.deepEqual(readdirSync(join(wine.driveC, 'Program Files/Amazon/CloudHSM/bin')).toSorted(), [
    'cloudhsm-cli.cmd',
    'configure-cli.cmd',
    'configure-jce.cmd',
    'configure-ksp.cmd',
    'configure-pkcs11.cmd',
  ])
  t.like(await json('install-client'), { prefix: programs, written: [] })
  t.is((await cmd(`"${programs}\\bin\\configure-cli" --nonsense`)).status, 2)
  t.true((await type('configure-pkcs11', ...SUN_OPTIONS)).includes(`Wrote ${shared}\\data\\cloudhsm-pkcs11.cfg`))

  // The client is configured without an address at first, and `--cluster-id` is to copy the CA.
  const rulesOff = ['--allow-rule', 'client-address', '--allow-rule', 'cluster-ca']
  await json('up', '--detach', ...ANY_PORTS, '--listen', ownAddress(), ...rulesOff)
  env['HSMLAB_DATA'] = wine.path(join(folder, '.hsmlab'))
  await signsJar(providers[0], 'sun-pipe')
  await signsJar(providers[1], 'jce-pipe')
  t.regex(await type('cloudhsm-cli', 'key', 'list'), /"total_key_count": 2/)

  const { clusters } = await json<Readonly<{ clusters: ReadonlyArray<{ clusterId: string }> }>>('status')
  // Wine 8 rejects keep-alive sockets, which breaks Node's built-in fetch.
  await writeFile(join(wine.driveC, 'wine.cjs'), "require('net').Socket.prototype.setKeepAlive = () => {}")
  env['NODE_OPTIONS'] = '--require C:/wine.cjs'
  await type('configure-pkcs11', '--cluster-id', clusters[0]?.clusterId ?? '')
  t.deepEqual(
    await readFile(join(sharedHere, 'customerCA.crt')),
    await readFile(join(folder, '.hsmlab/customerCA.crt')),
  )
  // As on another host: only the address and the certificate are known.
  delete env['HSMLAB_DATA']
  t.regex((await cmd(`"${programs}\\bin\\cloudhsm-cli" key list`)).text, /Set it with: configure-cli -a ADDRESS/)
  const { network } = JSON.parse(await readFile(join(folder, '.hsmlab/instance.json'), 'utf8')) as { network: string }
  const [hostname, port] = network.split(':')
  for (const tool of ['cli', 'jce']) {
    const settings = JSON.stringify({ clusters: [{ cluster: { servers: [{ hostname, port: Number(port) }] } }] })
    // Uses the encoding in which Windows PowerShell saves files.
    await writeFile(join(sharedHere, `data/cloudhsm-${tool}.cfg`), `\ufeff${settings}\r\n`, 'utf16le')
  }
  await json('chaos', 'kill-az', 'us-east-1c')
  await signsJar(providers[0], 'sun-tcp')
  await signsJar(providers[1], 'jce-tcp')
  t.regex(await type('cloudhsm-cli', 'key', 'list'), /"total_key_count": 4/)

  const { kept } = await json<Readonly<{ kept: Arguments }>>('install-client', '--remove')
  t.deepEqual(
    kept.filter((path) => !path.endsWith('.log')),
    ['customerCA.crt', ...['cli', 'jce', 'pkcs11'].map((tool) => `data\\cloudhsm-${tool}.cfg`)].map(
      (name) => `${shared}\\${name}`,
    ),
  )
  t.false(existsSync(join(wine.driveC, 'Program Files/Amazon')))
})

test('a client installed in a user folder keeps its settings there, and the OpenSSL tools suggest an alternative', async (t) => {
  const windows = await onWindowsWithJava(t)
  if (windows === undefined) return
  const { wine, json, node, script, cwd, passes, cmd } = windows
  const prefix = wine.path(join(cwd, 'client (own)'))
  await json('install-client', '--prefix', prefix)
  const configured = passes(await cmd('"client (own)\\bin\\configure-jce" -a 127.0.0.1'))
  t.true(configured.includes(`Wrote ${prefix}\\etc\\cloudhsm-jce.cfg`), configured)
  t.like(await json('install-client', '--prefix', prefix, '--remove'), { kept: ['etc/cloudhsm-jce.cfg'] })
  const refused = await node([script('configure-dyn'), '-a', '127.0.0.1'])
  t.is(refused.status, 1)
  t.regex(refused.stderr, /needs Linux, and this is Windows\. .*\nHere, OpenSSL can load the PKCS#11 library/)
})
