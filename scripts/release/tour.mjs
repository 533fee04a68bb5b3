import { spawnSync } from 'node:child_process'
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { delimiter, join, resolve } from 'node:path'
import { setTimeout as after } from 'node:timers/promises'
import { parseArgs } from 'node:util'

const HELP = `Usage: node scripts/release/tour.mjs TARBALL [--shell sh|cmd|powershell|pwsh] [--signer pkcs11-tool|keytool]

Installs a release of hsmlab in an empty folder, and types the README's tour there: it signs, loses a zone, and runs a program
through an outage. It needs Node and npm, and nothing else of the checkout. TARBALL may be the archive for Linux (.tar.gz),
which needs neither on the PATH.

  --shell   the shell that gets the commands (default sh; on Windows cmd)
  --signer  pkcs11-tool signs and openssl verifies (the default), or the JDK's keytool signs and verifies. Both use the PKCS#11 module

Exits with 1 if a step fails, and with 2 if the arguments are wrong.`

const STEP_MILLIS_MAX = 300_000
const CATCH_UP_SECONDS_MAX = 60

const powershell = (program) => ({
  // A command that is not found has no exit code.
  start: (line) => {
    const script = `$ErrorActionPreference = 'Stop'; ${line}; exit $LASTEXITCODE`
    const encoded = Buffer.from(script, 'utf16le').toString('base64')
    return [program, ['-NoProfile', '-NonInteractive', '-OutputFormat', 'Text', '-EncodedCommand', encoded]]
  },
  entering: (line) => `hsmlab env --format powershell | Invoke-Expression; ${line}`,
  variable: (name) => `$env:${name}`,
  // PowerShell does not pass a bare -- to a script, and npm installs hsmlab as a script.
  dashes: "'--'",
})

const SHELLS = {
  sh: {
    start: (line) => ['sh', ['-c', line]],
    entering: (line) => `eval "$(hsmlab env)" && ${line}`,
    variable: (name) => `"$${name}"`,
    dashes: '--',
  },
  cmd: {
    start: (line) => ['cmd.exe', ['/d', '/s', '/c', `"${line}"`], { windowsVerbatimArguments: true }],
    entering: (line) => `(for /f "tokens=1,*" %i in ('hsmlab env --format cmd') do @set %j) && ${line}`,
    variable: (name) => `"%${name}%"`,
    dashes: '--',
  },
  powershell: powershell('powershell'),
  pwsh: powershell('pwsh'),
}

/** Each signer creates a key, signs with it, and verifies the signature. */
const SIGNERS = {
  'pkcs11-tool': ({ type, write, shell }, label, id) => {
    const p11 = `pkcs11-tool --module ${shell.variable('HSMLAB_PKCS11_MODULE')} --login --pin user1:password1`
    type(`${p11} --keypairgen --key-type EC:prime256v1 --label ${label} --id ${id} --private`)
    write('document', 'a document\n')
    type(`${p11} --sign --mechanism ECDSA-SHA256 --signature-format openssl --id ${id} -i document -o signature`)
    type(`${p11} --read-object --type pubkey --id ${id} -o ${label}.der`)
    type(`openssl dgst -sha256 -verify ${label}.der -keyform DER -signature signature document`, /Verified OK/)
  },
  // As in docs/recipes/java.md. Java verifies the signature of a certificate request before it prints the request.
  keytool: ({ type, write, env }, label) => {
    const library = JSON.stringify(env.HSMLAB_PKCS11_MODULE)
    const signing = 'attributes(generate, CKO_PRIVATE_KEY, *) = {\nCKA_SIGN = true\n}'
    write('hsm.cfg', `name = hsm\nlibrary = ${library}\nslotListIndex = 0\n${signing}\n`)
    const store =
      '-keystore NONE -storetype PKCS11 -storepass user1:password1 -addprovider SunPKCS11 -providerArg hsm.cfg'
    type('configure-pkcs11 --enable-certificate-storage --enable-copy-object')
    type(
      `keytool ${store} -genkeypair -providerName SunPKCS11-hsm -keyalg EC -groupname secp256r1 -alias ${label} -dname CN=${label}`,
    )
    type(`keytool ${store} -certreq -alias ${label} -file request`)
    type('keytool -printcertreq -file request', new RegExp(`CN=${label}`))
  },
}

const refuse = (why) => {
  console.error(`tour: ${why}. See: node scripts/release/tour.mjs --help`)
  process.exit(2)
}

const readArguments = () => {
  const options = {
    shell: { type: 'string', default: process.platform === 'win32' ? 'cmd' : 'sh' },
    signer: { type: 'string', default: 'pkcs11-tool' },
    help: { type: 'boolean', short: 'h' },
  }
  try {
    return parseArgs({ options, allowPositionals: true })
  } catch (error) {
    return refuse(error.message.split('. ')[0])
  }
}

/** A shell in `folder`, without the caller's variables that point to another instance or to AWS. */
const terminalIn = (folder, shell) => {
  const inherited = Object.entries(process.env).filter(([name]) => !/^(PATH$|HSMLAB_|CLOUDHSM_|AWS_)/i.test(name))
  const env = {
    ...Object.fromEntries(inherited),
    PATH: join(folder, 'node_modules', '.bin') + delimiter + process.env.PATH,
  }
  const attempt = (line) => {
    const [program, words, options] = shell.start(line)
    const settings = { cwd: folder, env, encoding: 'utf8', timeout: STEP_MILLIS_MAX, stdio: ['ignore', 'pipe', 'pipe'] }
    const { error, status, stdout, stderr } = spawnSync(program, words, { ...settings, ...options })
    // A command may succeed, but leave a process behind that holds its output open.
    return { status: error?.code ?? status, text: `${stdout ?? ''}${stderr ?? ''}${error?.message ?? ''}` }
  }
  /** Throws unless the command exits with `exitCode` and its output matches `expected`. */
  const type = (line, expected = /^/, exitCode = 0) => {
    console.log(`$ ${line}`)
    const { status, text } = attempt(line)
    process.stdout.write(text)
    if (status !== exitCode) throw new Error(`this ended with ${status}: ${line}`)
    if (!expected.test(text)) throw new Error(`this did not print ${expected}: ${line}`)
  }
  return { folder, shell, env, attempt, type, write: (name, text) => writeFileSync(join(folder, name), text) }
}

const install = ({ type, write, env, folder }, tarball) => {
  if (tarball.endsWith('.tar.gz')) {
    type(`mkdir hsmlab && tar -xzf "${tarball}" -C hsmlab --strip-components 1`)
    env.PATH = join(folder, 'hsmlab/bin') + delimiter + env.PATH
    return
  }
  write('package.json', '{ "private": true }\n')
  const start = performance.now()
  type(`npm install --save-dev --offline "${tarball}"`, /^(?![^]*npm warn (install|allow)-scripts)/)
  console.log(`tour: installed in ${((performance.now() - start) / 1000).toFixed(1)} s`)
}

/** Each line runs in a new shell, so the variables are copied from the shell that set them. */
const enter = ({ shell, env, attempt, write }) => {
  write('variables.cjs', "console.log('\\n' + JSON.stringify(process.env))\n")
  console.log(`$ ${shell.entering('…')}`)
  const node = shell === SHELLS.sh ? `"${process.execPath}"` : 'node'
  const { text } = attempt(shell.entering(`${node} variables.cjs`))
  const [line = '{}'] = /^\{.*\}/m.exec(text) ?? []
  const ours = Object.entries(JSON.parse(line)).filter(([name]) => /^(HSMLAB_|AWS_)/.test(name))
  Object.assign(env, Object.fromEntries(ours))
  if (!existsSync(env.HSMLAB_PKCS11_MODULE ?? ''))
    throw new Error(`hsmlab env names no module: ${text.replace(line, '')}`)
}

const loseZone = async (terminal, sign) => {
  const { type, attempt } = terminal
  const same = /All HSMs hold the same keys/
  type('hsmlab chaos kill-az us-east-1a', /is down/)
  sign(terminal, 'away', '02')
  type('hsmlab chaos heal', /Back: /)
  for (let waited = 0; waited < CATCH_UP_SECONDS_MAX && !same.test(attempt('hsmlab status').text); waited += 1) {
    await after(1000)
  }
  type('hsmlab status', same)
}

const breakProgram = ({ type, shell, env }) => {
  Object.assign(env, { CLOUDHSM_ROLE: 'crypto-user', CLOUDHSM_PIN: 'user1:password1' })
  type(`hsmlab run ${shell.dashes} cloudhsm-cli key list`, /"total_key_count": 0/)
  // Nothing repeats this command when its HSM is lost, so the scenario must fail.
  const generate = 'cloudhsm-cli key generate-symmetric aes --label tour --key-length-bytes 32'
  type(`hsmlab chaos run az-outage ${shell.dashes} ${generate}`, /az-outage: FAILED[^]*Fix in the program: Retry/, 1)
}

const tour = async (terminal, tarball, sign) => {
  install(terminal, tarball)
  terminal.type('hsmlab up --detach --port 0', /is ready/)
  try {
    enter(terminal)
    sign(terminal, 'first', '01')
    await loseZone(terminal, sign)
  } finally {
    terminal.type('hsmlab down')
  }
  breakProgram(terminal)
}

const { values, positionals } = readArguments()
if (values.help) {
  console.log(HELP)
} else {
  if (positionals.length !== 1) refuse('name one tarball')
  if (!existsSync(positionals[0])) refuse(`${positionals[0]} does not exist`)
  if (!Object.hasOwn(SHELLS, values.shell)) refuse(`there is no shell ${String(values.shell)}`)
  if (!Object.hasOwn(SIGNERS, values.signer)) refuse(`there is no signer ${String(values.signer)}`)
  // Home folders often have a space in their path.
  const folder = mkdtempSync(join(tmpdir(), 'hsmlab tour '))
  try {
    await tour(terminalIn(folder, SHELLS[values.shell]), resolve(positionals[0]), SIGNERS[values.signer])
    rmSync(folder, { recursive: true, maxRetries: 10 })
    console.log('tour: all steps have passed')
  } catch (error) {
    console.error(`tour: ${error.message}\nIts files stay in ${folder}`)
    process.exitCode = 1
  }
}
