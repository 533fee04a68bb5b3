import test from 'ava'
import { startInstance } from '../support/instance.ts'
import { followGuide, hasValidToken } from './guide-setup.ts'

const NODE = 'node --openssl-config=hsm.cnf'
const NOT_LOADED = /DECODER routines::unsupported/
const VALID = 'a valid token'

/** The guide's program without its own verification, which would hide an invalid signature. */
const UNVERIFIED = `sed '/await jwtVerify/d; s/payload.sub, //' jwt.mjs > sign.mjs`

const SLIPS: ReadonlyArray<readonly [slip: string, commands: string, result: RegExp | typeof VALID]> = [
  ['no option', 'node sign.mjs', NOT_LOADED],
  ['a missing configuration', 'node --openssl-config=missing.cnf sign.mjs', NOT_LOADED],
  ['no module folder', `unset OPENSSL_MODULES; ${NODE} sign.mjs`, NOT_LOADED],
  ['openssl_conf', 'sed s/nodejs_conf/openssl_conf/ hsm.cnf > a.cnf; node --openssl-config=a.cnf sign.mjs', NOT_LOADED],
  ['no default provider', 'sed /^default/d hsm.cnf > a.cnf; node --openssl-config=a.cnf sign.mjs', VALID],
  ['OPENSSL_CONF', 'OPENSSL_CONF=hsm.cnf node sign.mjs', VALID],
  ['no PIN', `unset CLOUDHSM_PIN; ${NODE} sign.mjs`, /CLOUDHSM_PIN is not set[^]*cause[^]*CloudHSM cannot sign/],
  ['a wrong PIN', `CLOUDHSM_PIN=user1:wrong-password ${NODE} sign.mjs`, /CKR_PIN_INCORRECT/],
  ['a worker thread', `${NODE} -e "new worker_threads.Worker('./sign.mjs')"`, VALID],
  ['fork', `${NODE} -e "child_process.fork('sign.mjs')"`, VALID],
  ['another child', `${NODE} -e "child_process.execFileSync('node', ['sign.mjs'])"`, NOT_LOADED],
  [
    'a child with NODE_OPTIONS',
    `NODE_OPTIONS=--openssl-config=hsm.cnf node -p "child_process.execSync('node sign.mjs') + ''"`,
    VALID,
  ],
  ['a second run of make-key.sh', `sh make-key.sh jwt >&2; ${NODE} sign.mjs`, VALID],
  ['a derived public key', `sed "s|readFileSync('jwt.pub')|key|" jwt.mjs > a.mjs; ${NODE} a.mjs`, VALID],
  ['the reference as a public key', `sed s/jwt.pub/jwt.key/ jwt.mjs > a.mjs; ${NODE} a.mjs`, VALID],
  ['an algorithm for another curve', `sed s/ES256/ES384/ sign.mjs > a.mjs; ${NODE} a.mjs`, /curve/i],
  [
    'a deleted key whose label is used again',
    `cloudhsm-cli key delete --filter attr.label=jwt; cloudhsm-cli key delete --filter attr.label=jwt.pub
     mkdir new; (cd new; sh ../make-key.sh jwt); ${NODE} sign.mjs`,
    /has no private key/,
  ],
  ['a stopped hsmlab', `hsmlab down; ${NODE} sign.mjs`, /no hsmlab answers/],
]

test('each slip of a reader gives a valid signature or an error with its cause', async (t) => {
  const project = await followGuide(t, await startInstance(t, { permanent: true }))
  if (project === undefined) return
  await project.type(UNVERIFIED)
  for (const [slip, commands, result] of SLIPS) {
    const { status, text } = await project.type(commands)
    const message = `${slip}\n${text}`
    t.is(status, result === VALID ? 0 : 1, message)
    if (result === VALID) t.true(await hasValidToken(project.folder, text), message)
    else t.true(result.test(text) && !text.includes('eyJhbGci'), message)
  }
})

test('a running program signs again after a restart, and never with the key of a new cluster', async (t) => {
  const project = await followGuide(t, await startInstance(t))
  if (project === undefined) return
  await project.copy('keep-signing.mjs')
  const up = 'hsmlab up --detach --port 0 --console-port 0'
  const own = 'export HSMLAB_DATA=$PWD/own'
  t.teardown(() => project.type(`${own}; hsmlab down`))
  const renew = `hsmlab down && rm -r own && ${up} && sh make-key.sh jwt`
  const { stdout, text } = await project.type(`${own}; { ${up}; sh make-key.sh jwt; } >&2
    coproc ${NODE} keep-signing.mjs
    for step in true 'hsmlab down' '${up}' '${renew}'; do
      sh -c "$step" >&2; echo >&"\${COPROC[1]}"; read -r result <&"\${COPROC[0]}"; echo "$result"
    done`)
  t.is(stdout.toString(), 'valid\nerror\nvalid\nerror\n', text)
})

test('with the encoding reference-pem, sign gives an invalid signature unless the provider is loaded', async (t) => {
  const project = await followGuide(t, await startInstance(t))
  if (project === undefined) return
  const signature = "crypto.sign('sha256', Buffer.of(1), fs.readFileSync('jwt.key'))"
  const isValid = `crypto.verify('sha256', Buffer.of(1), fs.readFileSync('jwt.pub'), ${signature})`
  await project.type('grep -e -reference-pem make-key.sh | sed s/cloudhsm-reference/reference/ | sh -s jwt')
  t.is((await project.type(`${NODE} -p "${isValid}"; node -p "${isValid}"`)).text, 'true\nfalse\n')
})

test('only a synchronous signature blocks the event loop, and only Node repeats a failed call', async (t) => {
  const project = await followGuide(t, await startInstance(t))
  if (project === undefined) return
  await project.copy('during-faults.mjs')
  await project.type(
    "sed 's/ec --curve secp256r1/rsa --modulus-size-bits 2048 --public-exponent 65537/' make-key.sh | sh -s rsa",
  )
  const [slow, failing] = ['--latency 1s --times 1', '--error CKR_DEVICE_ERROR --times']
  const cases = [
    [slow, 'jose', 'signed, timer fired'],
    [slow, 'callback', 'signed, timer fired'],
    [slow, 'synchronous', 'signed, timer waiting'],
    [`${failing} 1`, 'stream', 'CloudHSM cannot sign'],
    [`${failing} 2`, 'jose', 'CloudHSM cannot sign'],
    [`${failing} 1`, 'jose', 'signed'],
    [`${failing} 1`, 'jose RS256 rsa', 'signed'],
    [`${failing} 1`, 'jose PS256 rsa', 'signed'],
  ] as const
  for (const [fault, args, result] of cases) {
    const { stdout, text } = await project.type(
      `hsmlab chaos call C_Sign ${fault} >&2; ${NODE} during-faults.mjs ${args}`,
    )
    t.true(stdout.toString().startsWith(result), `${args}\n${text}`)
  }
})
