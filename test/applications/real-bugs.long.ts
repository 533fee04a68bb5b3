import { delimiter, join } from 'node:path'
import test from 'ava'
import { runExplore, idsOf, prefixesOf } from '../own-program/explored.ts'
import { privateHome } from '../own-program/private-home.ts'
import { freePorts } from '../support/free-ports.ts'
import { root } from '../support/repository.ts'
import { APPLICATIONS, findTool, hasTools, type ToolName } from '../support/tools.ts'

/**
 * Repeats the bugs that docs/explore/real-bugs.md lists. The search must find each, and the same fault must show it without the search. The searches
 * are narrowed to save time. The folder `searched` has the commands of each program.
 */

type Bug = Readonly<{
  /** The script in the folder `searched`. */
  program: string
  tools: ReadonlyArray<ToolName>
  /** The functions of the script that the search uses, besides `job`. */
  parts: ReadonlyArray<'setup' | 'check' | 'request'>
  options: ReadonlyArray<string>
  /** The prefix of the finding's id. */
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
  const found = await runExplore(home, ...functions, ...options, '--', 'sh', script, 'job')
  t.true(prefixesOf(found).includes(finding), idsOf(found).join())
  // The setup prints its new keys, which `prints` must not match.
  const setup = parts.includes('setup') ? '$P setup >/dev/null' : ':'
  const lines = `export PORT=${(await freePorts(1))[0]}; P='sh ${script}'; ${setup}; ${byHand}`
  const strict = options.includes('--no-strict') ? '--no-strict' : '--strict'
  const { text } = await (await privateHome(t, variables)).hsmlab('run', strict, '--', 'sh', '-c', lines)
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

const AFTER_LOST_SESSIONS = {
  byHand: `$P job & until $P request; do kill -0 $! || exit; sleep 0.2; done 2>/dev/null
    hsmlab chaos lose-sessions; for each in 1 2 3 4 5; do sleep 1; $P request || failed=$failed$each; done; echo "failed $failed"; kill $!; wait`,
  prints: /^failed 12345$/m,
} as const

const NGINX = {
  parts: ['setup', 'request'],
  options: ['--only', 'serving,C_Sign*,sessions'],
  finding: 'no-recovery/login',
  ...AFTER_LOST_SESSIONS,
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
  byHand: `${failing('C_DestroyObject', 2)}; $P job && $P objects --type privkey`,
  prints: /^1 objects deleted$[^]*^Private Key Object.*\n +label: +one$/m,
})

test.serial(
  'keytool -importcert loses the entry of a key when the certificate cannot be stored, and the key survives',
  repeats,
  {
    program: 'keytool',
    tools: ['keytool', 'jar', 'jarsigner', 'openssl', 'pkcs11-tool', 'libhsmlab_pkcs11.so'],
    parts: ['setup', 'check'],
    options: ['--no-strict', '--only', 'C_CreateObject#1,error'],
    finding: 'check-fails/after-failure',
    byHand: `$P check && ${failing('C_CreateObject', 1)} && ! $P job && ! $P job && ! $P check && echo 'entry lost'
    $P repair && $P check && $P job && $P sign && echo 'repaired'`,
    prints: /^entry lost$[^]*^repaired$/m,
  },
)

test.serial('cosign leaves an extra KMS key when the response of CreateKey is lost', repeats, {
  program: 'cosign',
  tools: ['cosign', 'aws'],
  parts: [],
  options: ['--only', 'kms:CreateKey,lost-answer'],
  finding: 'leaves-more/kms-key',
  byHand: `hsmlab chaos aws kms:CreateKey --error KMSInternalException --after --nth 1; $P job && $P aws kms list-keys --query 'length(Keys)'`,
  prints: /^2$/m,
})

test.serial('cosign fails when its new alias is not visible at once', repeats, {
  program: 'cosign',
  tools: ['cosign'],
  parts: [],
  options: ['--only', 'kms:CreateAlias,stale'],
  finding: 'fails/stale',
  byHand: `hsmlab chaos aws kms:CreateAlias --stale 60s --reads 1; $P job 2>&1 || $P job 2>&1`,
  prints: /NotFoundException: Alias[^]*Public key written/,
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

const OPENDNSSEC = ['ods-hsmutil', 'pkcs11-tool', 'libhsmlab_pkcs11.so'] as const

test.serial('ods-hsmutil list exits 0 and lists no key when its search fails', repeats, {
  program: 'ods-hsmutil-list',
  tools: OPENDNSSEC,
  parts: ['setup', 'check'],
  options: ['--only', 'C_FindObjectsInit#1,error'],
  finding: 'check-fails/after-success',
  byHand: `${failing('C_FindObjectsInit', 1)}; $P job && cat "$HSMLAB_DATA/listed"`,
  prints: /^0 keys found/m,
})

test.serial('ods-hsmutil crashes when C_OpenSession fails', repeats, {
  program: 'ods-hsmutil-list',
  tools: OPENDNSSEC,
  parts: ['setup'],
  options: ['--only', 'C_OpenSession#3,error'],
  finding: 'crashes/error',
  byHand: `${failing('C_OpenSession', 3)}; $P job; echo "exit $?"`,
  prints: /^exit 139$/m,
})

test.serial('ods-hsmutil purge exits 0 and leaves a public key', repeats, {
  program: 'ods-hsmutil-purge',
  tools: OPENDNSSEC,
  parts: ['setup'],
  options: ['--only', 'C_FindObjectsInit#2,error'],
  finding: 'work-missing/hsm-key',
  byHand: `${failing('C_FindObjectsInit', 2)}; $P job && $P objects`,
  prints: /^Public Key Object/m,
})

test.serial('ssh-agent does not recover from lost sessions', repeats, {
  program: 'ssh-agent',
  tools: ['ssh-agent', 'ssh-keygen', 'pkcs11-tool', 'libhsmlab_pkcs11.so'],
  parts: ['setup', 'request'],
  options: ['--ready', 'SSH_AUTH_SOCK', '--only', 'serving,C_Sign#1,sessions'],
  finding: 'no-recovery/login',
  ...AFTER_LOST_SESSIONS,
})

test.serial('certutil -F crashes when it cannot delete a key', repeats, {
  program: 'certutil',
  tools: ['certutil', 'pkcs11-tool', 'libhsmlab_pkcs11.so'],
  parts: ['setup'],
  options: ['--no-strict', '--only', 'C_DestroyObject#1,error'],
  finding: 'crashes/error',
  byHand: `${failing('C_DestroyObject', 1)}; $P job; echo "exit $?"`,
  prints: /^exit 139$/m,
})

test.serial('p11-kit list-objects exits 0 and lists nothing when its search fails', repeats, {
  program: 'p11-kit',
  tools: ['trixie', 'pkcs11-tool', 'libhsmlab_pkcs11.so'],
  parts: ['setup', 'check'],
  options: ['--only', 'C_FindObjects#1,error'],
  finding: 'check-fails/after-success',
  byHand: `$P job && $P check && ${failing('C_FindObjects', 1)} && $P job && echo "lines: $(wc -l <"$HSMLAB_DATA/listed")"`,
  prints: /^lines: 0$/m,
})

test.serial('restic loses a backup when two copies initialize the repository at once', repeats, {
  program: 'restic',
  tools: ['restic', 'aws'],
  parts: ['setup', 'check'],
  options: ['--only', 's3:PutObject#1,race'],
  finding: 'loses-data/s3-object',
  // The copy that writes first is held until the other has stored its snapshot.
  byHand: `hsmlab chaos aws s3:PutObject --hang --nth 1; $P job & $P job &
    for each in $(seq 60); do $P has_snapshot && break; sleep 1; done; hsmlab chaos heal; wait; $P check 2>&1 || echo 'check failed'`,
  prints: /ciphertext verification failed[^]*^check failed$/m,
})

test.serial('OpenTofu leaves its state locked when the response to its lock is lost', repeats, {
  program: 'opentofu',
  tools: ['tofu', 'aws'],
  parts: ['setup'],
  options: ['--only', 's3:PutObject#1,lost-answer', '--lease', '1s'],
  finding: 'no-recovery/second-run',
  byHand: `hsmlab chaos aws s3:PutObject --error InternalError --after --nth 1; $P job; hsmlab chaos heal
    $P job 2>&1 | grep -q 'Error acquiring the state lock' && echo 'still locked'`,
  prints: /^still locked$/m,
})
