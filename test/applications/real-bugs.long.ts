import { delimiter, join } from 'node:path'
import test from 'ava'
import { explored, idsOf } from '../own-program/explored.ts'
import { privateHome } from '../own-program/private-home.ts'
import { freePorts } from '../support/free-ports.ts'
import { root } from '../support/repository.ts'
import { APPLICATIONS, findTool, hasTools, type ToolName } from '../support/tools.ts'

/**
 * Repeats the bugs that docs/start/explore.md lists. The search must find each, and the same fault must show it without the search. The searches
 * are narrowed to save time. The folder `searched` has the commands of each program.
 */

type Bug = Readonly<{
  /** The script in the folder `searched`. */
  program: string
  tools: ReadonlyArray<ToolName>
  /** The functions of the script that the search uses, besides `job`. */
  parts: ReadonlyArray<'setup' | 'check' | 'request'>
  options: ReadonlyArray<string>
  finding: string
  /** Shell lines that show the bug without the search. `$P` runs the script. */
  byHand: string
  prints: RegExp
}>

const ENGINE = ['openssl', 'openssl pkcs11 engine', 'pkcs11-tool', 'libhsmlab_pkcs11.so'] as const

const failing = (call: string, nth: number, times = 1): string =>
  `hsmlab chaos call ${call} --error CKR_DEVICE_ERROR --nth ${nth} --times ${times}`

const repeats = test.macro(async (t, { program, tools, parts, options, finding, byHand, prints }: Bug) => {
  if (!hasTools(t, ...tools)) return
  const PATH = [APPLICATIONS, process.env['PATH'], '/usr/sbin'].join(delimiter)
  const variables = { PATH, TRIXIE: findTool('trixie') }
  const home = await privateHome(t, variables)
  const script = join(root, `test/applications/searched/${program}.sh`)
  const functions = parts.flatMap((part) => [`--${part}`, `sh '${script}' ${part}`])
  const found = await explored(home, ...functions, ...options, '--', 'sh', script, 'job')
  t.true(idsOf(found).includes(finding), idsOf(found).join())
  const setup = parts.includes('setup') ? '$P setup' : ':'
  const lines = `export PORT=${(await freePorts(1))[0]}; P='sh ${script}'; ${setup}; ${byHand}`
  const strict = options.includes('--no-strict') ? [] : ['--strict']
  const { text } = await (await privateHome(t, variables)).hsmlab('run', ...strict, '--', 'sh', '-c', lines)
  t.regex(text, prints)
})

test.serial('libp11 deadlocks when C_OpenSession fails', repeats, {
  program: 'openssl-engine',
  tools: ENGINE,
  parts: ['setup'],
  options: ['--only', 'C_OpenSession,error'],
  finding: 'hangs/error',
  byHand: `${failing('C_OpenSession', 1)}; timeout 10 $P job; echo "exit $?"`,
  prints: /^exit 124$/m,
})

test.serial('libp11 crashes when it cannot read an attribute of an RSA key', repeats, {
  program: 'osslsigncode',
  tools: [...ENGINE, 'osslsigncode', 'x86_64-w64-mingw32-gcc'],
  parts: ['setup'],
  options: ['--only', 'C_GetAttributeValue,persistent'],
  finding: 'crashes/error',
  byHand: `${failing('C_GetAttributeValue', 10, 1000)}; $P job; echo "exit $?"`,
  prints: /^exit 139$/m,
})

const NGINX = {
  parts: ['setup', 'request'],
  options: ['--only', 'serving,C_Sign*,sessions'],
  finding: 'no-recovery/login',
  byHand: `$P job & until $P request; do kill -0 $! || exit; sleep 0.2; done 2>/dev/null
    hsmlab chaos lose-sessions; for each in 1 2 3 4 5; do sleep 1; $P request || failed=$failed$each; done; echo "failed $failed"; kill $!; wait`,
  prints: /^failed 12345$/m,
} as const

test.serial('nginx with libp11 does not recover from lost sessions', repeats, {
  ...NGINX,
  program: 'nginx-engine',
  tools: [...ENGINE, 'nginx', 'curl'],
})

test.serial('nginx with pkcs11-provider does not recover from lost sessions', repeats, {
  ...NGINX,
  program: 'nginx-provider',
  tools: [...ENGINE, 'trixie', 'curl'],
})

test.serial('ssh-keygen -D exits 0 with a key missing', repeats, {
  program: 'ssh-keygen',
  tools: ['ssh-keygen', 'pkcs11-tool', 'libhsmlab_pkcs11.so'],
  parts: ['setup', 'check'],
  options: ['--no-strict', '--only', 'C_FindObjects,error'],
  finding: 'check-fails/after-success',
  byHand: `${failing('C_FindObjects', 2)}; $P job && echo "keys: $(wc -l <"$HSMLAB_DATA/listed")"`,
  prints: /^keys: 1$/m,
})

test.serial('p11tool --delete exits 0 and leaves a key', repeats, {
  program: 'p11tool',
  tools: ['p11tool', 'pkcs11-tool', 'libhsmlab_pkcs11.so'],
  parts: ['setup'],
  options: ['--only', 'C_DestroyObject,error'],
  finding: 'work-missing/hsm-key',
  byHand: `${failing('C_DestroyObject', 2)}; $P job && pkcs11-tool --module "$HSMLAB_PKCS11_MODULE" --login --pin user1:password1 -O --type privkey`,
  prints: /^Private Key Object.*\n +label: +one$/m,
})

test.serial('keytool -importcert loses the entry of a key when the new certificate cannot be stored', repeats, {
  program: 'keytool',
  tools: ['keytool', 'jar', 'openssl', 'libhsmlab_pkcs11.so'],
  parts: ['setup', 'check'],
  options: ['--no-strict', '--only', 'C_CreateObject#1,error'],
  finding: 'check-fails/after-failure',
  byHand: `$P check && ${failing('C_CreateObject', 1)} && ! $P job && ! $P job && ! $P check && echo 'entry lost'`,
  prints: /^entry lost$/m,
})

test.serial('cosign leaves an extra KMS key when the response of CreateKey is lost', repeats, {
  program: 'cosign',
  tools: ['cosign', 'aws'],
  parts: [],
  options: ['--only', 'kms:CreateKey,lost-answer'],
  finding: 'leaves-more/kms-key',
  byHand: `hsmlab chaos aws kms:CreateKey --error KMSInternalException --after --nth 1; $P job && $P aws kms list-keys --query 'length(Keys)'`,
  prints: /^2$/m,
})

test.serial('Vault is left initialized without a root token when KMS fails during its initialization', repeats, {
  program: 'vault',
  tools: ['vault'],
  parts: ['request'],
  options: ['--ready', 'Vault server started', '--only', 'serving,kms:Encrypt,persistent'],
  finding: 'no-recovery/error',
  byHand: `$P job >log 2>&1 & until grep -qs 'server started' log; do kill -0 $! || exit; sleep 0.2; done
    hsmlab chaos aws kms:Encrypt --error KMSInternalException --nth 2 --times 100; $P request
    hsmlab chaos heal; $P request || echo 'no token'; kill $!; wait`,
  prints: /already initialized[^]*no token|no token[^]*already initialized/,
})
