import { mock } from 'node:test'
import test from 'ava'
import { type Client, connect, type ConnectOptions, HsmError } from '@hsmlab/node-client'
import { startCluster } from '../src/index.ts'

const cluster = await startCluster({ strict: true })
test.after.always(cluster.stop)
const open = (options: Partial<ConnectOptions> = {}) =>
  connect({ ...cluster.cryptoUser, socket: cluster.pkcs11Socket, ...options })

const useEveryMethod = async (hsm: Client): Promise<void> => {
  const label = crypto.randomUUID()
  const { publicKey, privateKey } = await hsm.generateKeyPair('P-256', { label, token: false })
  for (const key of await hsm.findKeys(label)) await hsm.getPublicKey(key)
  await hsm.verify(publicKey, 'ECDSA-SHA256', 'a', await hsm.sign(privateKey, 'ECDSA-SHA256', 'a'))
  const key = await hsm.generateKey('AES-256', { token: false })
  const wrapping = await hsm.generateKey('AES-256', { token: false, id: '01', usages: ['wrapKey', 'unwrapKey'] })
  await hsm.unwrapKey(wrapping, 'AES-KW', await hsm.wrapKey(wrapping, 'AES-KW', key), 'AES', { token: false })
  await hsm.signDigest(privateKey, 'ECDSA', new Uint8Array(32))
  await hsm.listKeys({ id: '01' })
  await hsm.decrypt(key, 'AES-GCM', await hsm.encrypt(key, 'AES-GCM', 'a'))
  await hsm.deleteKey(key)
}

test.serial('no method makes a call that a strict cluster refuses', async (t) => {
  await useEveryMethod(await open())
  t.is(await cluster.refusals(), '')
})

const FUNCTIONS = [
  ...['Sign', 'Verify', 'Encrypt', 'Decrypt', 'FindObjects'].flatMap((name) => [name, `${name}Init`]),
  ...'OpenSession GenerateKey GenerateKeyPair GetAttributeValue FindObjectsFinal DestroyObject WrapKey UnwrapKey'.split(
    ' ',
  ),
]

const FAILURES = [
  [false, 'CKR_DEVICE_ERROR'],
  [true, 'CKR_FUNCTION_FAILED'],
] as const

for (const name of FUNCTIONS) {
  test.serial(`one failure of C_${name} reaches the caller, and the client works afterwards`, async (t) => {
    for (const [after, error] of FAILURES) {
      const hsm = await open()
      await cluster.inject({ fault: 'call', function: `C_${name}`, error, times: 1, after })
      await t.throwsAsync(useEveryMethod(hsm), { code: error })
      await t.notThrowsAsync(useEveryMethod(hsm), `${error}, after: ${after}`)
      await hsm.close()
      await cluster.heal()
    }
  })
}

for (const fault of ['lose-sessions', 'lose-login'] as const) {
  test.serial(`after ${fault}, every search rejects, also on a new session`, async (t) => {
    await using hsm = await open()
    const label = crypto.randomUUID()
    await hsm.generateKeyPair('P-256', { label })
    await cluster.inject({ fault })
    const search = () => [hsm.findKeys(label), hsm.findKeys(label, { type: 'private' }), hsm.listKeys()]
    for (let round = 0; round < 3; round++)
      await Promise.all(search().map((each) => t.throwsAsync(each, { message: /call connect again/ })))
  })
}

for (const fault of ['lose-sessions', 'lose-login', 'lose-handles'] as const) {
  test.serial(`${fault} fails the next call with advice that works`, async (t) => {
    const hsm = await open()
    const key = await hsm.generateKey('HMAC', { label: fault })
    await cluster.inject({ fault })
    const message = fault === 'lose-handles' ? /findKeys/ : /call connect again/
    await t.throwsAsync(hsm.sign(key, 'HMAC-SHA256', 'a'), { message })
    const next = fault === 'lose-handles' ? hsm : await open()
    t.is((await next.sign((await next.findKeys(fault))[0]!, 'HMAC-SHA256', 'a')).length, 32)
  })
}

test.serial('a search whose handles are invalid never reports fewer keys than there are', async (t) => {
  const hsm = await open()
  await Promise.all([1, 2].map(() => hsm.generateKey('HMAC', { label: 'stays' })))
  const reading = { fault: 'call', function: 'C_GetAttributeValue' } as const
  for (const fault of [{ lose: 'handles' }, { error: 'CKR_OBJECT_HANDLE_INVALID' }]) {
    await cluster.inject({ ...reading, ...fault, times: 1 })
    t.is((await hsm.findKeys('stays')).length, 2)
    await cluster.heal()
  }
  await cluster.inject({ ...reading, error: 'CKR_OBJECT_HANDLE_INVALID' })
  await t.throwsAsync(hsm.findKeys('stays'), { code: 'CKR_OBJECT_HANDLE_INVALID' })
  await cluster.heal()
})

test.serial('a cluster in FIPS mode refuses Ed25519, and names the other mode', async (t) => {
  const hsm = await open()
  const sign = async () => hsm.sign((await hsm.generateKeyPair('Ed25519')).privateKey, 'Ed25519', 'a')
  await t.throwsAsync(sign, { name: 'HsmError', message: /NON_FIPS/ })
})

test.serial('inject names a wrong parameter or option, and injects nothing', async (t) => {
  const inject = cluster.inject as (...args: ReadonlyArray<unknown>) => Promise<unknown>
  await t.throwsAsync(inject({ fault: 'kill-az' }), { code: 'MalformedParams', message: /kill-az needs zone/ })
  for (const options of [100, { for: 100 }, { forMillis: '1s' }])
    await t.throwsAsync(inject({ fault: 'backup' }, options), { name: 'TypeError', message: /forMillis/ })
  t.deepEqual((await cluster.status()).faults, [])
})

test.serial('an error has its code, its cause and the stack of its caller, and no password', async (t) => {
  const logInWrongly = async () => void (await open({ password: 'not-the-one' }))
  const error = await t.throwsAsync(logInWrongly, {
    instanceOf: HsmError,
    code: 'CKR_PIN_INCORRECT',
    message: /password/,
  })
  t.regex(error.stack ?? '', /^HsmError: .*\n +at connect [^]*logInWrongly/)
  t.false(error.stack?.includes('not-the-one'))
})

test.serial('calls that hang time out, and those still in the queue are never sent', async (t) => {
  const [hsm, other] = [await open({ timeout: 300_000 }), await open()]
  await cluster.inject({ fault: 'call', function: 'C_GenerateKey', hang: true, after: true })
  // Only the timer of a pending call keeps the process alive, and a mocked one does not.
  const keepAlive = setInterval(() => undefined, 1000)
  t.teardown(() => clearInterval(keepAlive))
  mock.timers.enable({ apis: ['setTimeout'] })
  t.teardown(() => mock.timers.reset())
  const calls = Array.from({ length: 70 }, () => hsm.generateKey('HMAC', { label: 'queued' }))
  while ((await other.findKeys('queued')).length < 64);
  mock.timers.tick(300_000)
  mock.timers.reset()
  await Promise.all(
    calls.map((call) => t.throwsAsync(call, { code: 'CKR_DEVICE_ERROR', message: /not answered within 300000 ms/ })),
  )
  await cluster.heal()
  await hsm.generateKey('HMAC')
  t.is((await other.findKeys('queued')).length, 64)
})

test.serial("a closed client says so, and another client's key is refused", async (t) => {
  const [hsm, other] = [await open(), await open()]
  const [key] = [await hsm.generateKey('HMAC'), await other.generateKey('HMAC')]
  await t.throwsAsync(other.sign(key, 'HMAC-SHA256', 'a'), { code: 'CKR_KEY_HANDLE_INVALID' })
  await hsm[Symbol.asyncDispose]()
  await hsm.close()
  await t.throwsAsync(hsm.sign(key, 'HMAC-SHA256', 'a'), { message: /This client was closed/ })
})

test.serial('a reset ends the client, and the error says how to go on', async (t) => {
  await cluster.checkpoint()
  const hsm = await open()
  await hsm.findKeys('a')
  await cluster.reset()
  await t.throwsAsync(hsm.findKeys('a'), { message: /call connect again/ })
  await useEveryMethod(await open())
})

test.serial(
  'after a reset, login() uses a key of the checkpoint, and never takes a later key for its successor',
  async (t) => {
    // One HSM gives out the same handles after each return to a checkpoint.
    const single = await startCluster({ hsms: 1, keyAvailabilityCheck: false })
    t.teardown(single.stop)
    const lasting = await (await single.login()).generateKey('HMAC')
    await single.checkpoint()
    await single.reset()
    const ended = await (await single.login()).generateKey('HMAC')
    await single.reset()
    const hsm = await single.login()
    const successor = await hsm.generateKey('HMAC')
    t.is(successor.handle, ended.handle)
    await t.throwsAsync(hsm.deleteKey(ended), { code: 'CKR_KEY_HANDLE_INVALID', message: /ended with a reset/ })
    await single.checkpoint()
    await single.reset()
    const pair = await (await single.login()).generateKeyPair('P-256')
    await single.reset()
    const [other, last] = [await open({ socket: single.pkcs11Socket }), await single.login()]
    await other.generateKeyPair('P-256')
    await t.throwsAsync(last.sign(pair.privateKey, 'ECDSA-SHA256', 'a'), { message: /ended with a reset/ })
    for (const key of [lasting, successor]) t.is((await last.sign(key, 'HMAC-SHA256', 'a')).length, 32)
    t.not((await (await single.login(single.admin)).listUsers()).length, 0)
  },
)

test.serial('options that contradict each other or are misspelt are refused', async (t) => {
  const wrong = [
    { adress: 'x' },
    { password: '' },
    { socket: '' },
    { ca: 'x' },
    { timeout: 0 },
    { timeout: Infinity },
    { address: 'localhost', ca: 'x' },
  ]
  const atAddress = [{}, { ca: 'x', cert: 'x' }, { ca: 'x', address: 'tls://localhost' }].map((each) => ({
    socket: undefined,
    address: 'localhost',
    ...each,
  }))
  for (const options of [...wrong, ...atAddress]) await t.throwsAsync(open(options as object), { name: 'TypeError' })
})

test.serial('a long message, which the client hashes itself, is refused like a short one', async (t) => {
  await using hsm = await open()
  const { publicKey, privateKey } = await hsm.generateKeyPair('P-521', { token: false })
  // The hash is too weak for the curve, the key is of another type, and a public key cannot sign.
  for (const [key, algorithm] of [
    [privateKey, 'ECDSA-SHA256'],
    [privateKey, 'RSA-PSS-SHA512'],
    [publicKey, 'ECDSA-SHA512'],
  ] as const) {
    const { code, message } = await t.throwsAsync(hsm.sign(key, algorithm, 'a'), { instanceOf: HsmError })
    await t.throwsAsync(hsm.sign(key, algorithm, 'a'.repeat(5000)), { code, message })
  }
})
