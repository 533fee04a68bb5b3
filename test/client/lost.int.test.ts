import test, { type ExecutionContext } from 'ava'
import { type Client, connect, type HsmError, type HsmKey } from '@hsmlab/node-client'
import { startCluster } from '@hsmlab/testing'

/** `HsmError.lost` after real faults. Each test also follows the recovery that the value stands for. */

const cluster = await startCluster({ strict: true })
test.after.always(cluster.stop)
test.afterEach.always(cluster.heal)

type User = Readonly<{ username: string; password: string }>
const open = (user: User = cluster.cryptoUser, timeout?: number): Promise<Client> =>
  connect({ ...user, socket: cluster.pkcs11Socket, timeout })
const CLIENTS = { connect: open, login: (user?: User): Promise<Client> => cluster.login(user) }

const sign = (hsm: Client, key: HsmKey): Promise<Buffer> => hsm.sign(key, 'HMAC-SHA256', 'a')
const loses = async (t: ExecutionContext, call: Promise<unknown>, lost: HsmError['lost'], code: string) =>
  t.like(await t.throwsAsync(call, { name: 'HsmError' }), { lost, code })

for (const [name, logIn] of Object.entries(CLIENTS)) {
  test.serial(`${name}: a refusal loses nothing, and a deleted key is lost`, async (t) => {
    await using hsm = await logIn()
    const key = await hsm.generateKey('HMAC', { token: false })
    await loses(t, hsm.sign(key, 'ECDSA-SHA256', 'a'), undefined, 'CKR_KEY_TYPE_INCONSISTENT')
    await hsm.deleteKey(key)
    await loses(t, sign(hsm, key), 'key', 'CKR_KEY_HANDLE_INVALID')
    await loses(t, hsm.deleteKey(key), 'key', 'CKR_OBJECT_HANDLE_INVALID')
  })

  test.serial(`${name}: a wrong password and a locked user are not retryable`, async (t) => {
    const user = { username: name, password: 'the-right-one' }
    await using admin = await cluster.login(cluster.admin)
    await admin.createUser(name as never, 'crypto-user', Buffer.from(user.password))
    const codes = new Set<string>()
    for (let count = 0; count < 7; count++) {
      const error = await t.throwsAsync<HsmError>(logIn({ ...user, password: 'not-the-one' }))
      t.is(error.lost, undefined)
      codes.add(error.code)
    }
    t.true(codes.has('CKR_PIN_INCORRECT'))
    await loses(t, logIn(user), undefined, 'CKR_PIN_LOCKED')
  })

  test.serial(`${name}: a closed client has lost its connection`, async (t) => {
    const hsm = await logIn()
    await hsm.close()
    t.like(await t.throwsAsync(hsm.findKeys('a')), { lost: 'connection' })
  })

  test.serial(`${name}: throttling loses only the call`, async (t) => {
    await using hsm = await logIn()
    const key = await hsm.generateKey('HMAC', { token: false })
    await cluster.inject({ fault: 'throttle' })
    await loses(t, sign(hsm, key), 'call', 'CKR_FUNCTION_FAILED')
    await cluster.heal()
    await t.notThrowsAsync(sign(hsm, key))
  })
}

test.serial('a device error or a timeout loses only the call', async (t) => {
  await using hsm = await open(cluster.cryptoUser, 3000)
  const key = await hsm.generateKey('HMAC')
  for (const effect of [{ error: 'CKR_DEVICE_ERROR' }, { hang: true }]) {
    await cluster.inject({ fault: 'call', function: 'C_Sign', ...effect, times: 1 })
    await loses(t, sign(hsm, key), 'call', 'CKR_DEVICE_ERROR')
    await cluster.heal()
    await t.notThrowsAsync(sign(hsm, key))
  }
})

test.serial('a stale handle loses the key, and the same client finds it again', async (t) => {
  await using hsm = await open()
  const key = await hsm.generateKey('HMAC', { label: 'stale' })
  await cluster.inject({ fault: 'lose-handles' })
  await loses(t, sign(hsm, key), 'key', 'CKR_KEY_HANDLE_INVALID')
  await t.notThrowsAsync(sign(hsm, (await hsm.findKeys('stale'))[0]!))
})

for (const [fault, code] of [
  ['lose-sessions', 'CKR_SESSION_HANDLE_INVALID'],
  ['lose-login', 'CKR_USER_NOT_LOGGED_IN'],
] as const) {
  test.serial(`after ${fault}, signatures and searches report a lost login`, async (t) => {
    await using hsm = await open()
    const key = await hsm.generateKey('HMAC')
    await cluster.inject({ fault })
    for (let round = 0; round < 2; round++)
      await Promise.all(
        [sign(hsm, key), hsm.findKeys('a'), hsm.listKeys()].map((call) => loses(t, call, 'login', code)),
      )
  })
}

test.serial('every temporary failure of connect is a lost connection', async (t) => {
  await cluster.inject({ fault: 'mass-start' })
  await loses(t, open(), 'connection', 'CKR_GENERAL_ERROR')
  await cluster.heal()
  await cluster.inject({ fault: 'call', function: 'C_Login', error: 'CKR_FUNCTION_FAILED', times: 1 })
  await loses(t, open(), 'connection', 'CKR_FUNCTION_FAILED')
  await (await open()).close()
})

test.serial('an unreachable HSM loses its session keys, but only the calls with token keys', async (t) => {
  const single = await startCluster({ hsms: 1, keyAvailabilityCheck: false })
  t.teardown(single.stop)
  const clients = [await single.login(), await connect({ ...single.cryptoUser, socket: single.pkcs11Socket })]
  const uses = []
  for (const hsm of clients)
    for (const token of [true, false]) uses.push({ hsm, token, key: await hsm.generateKey('HMAC', { token }) })
  await single.inject({ fault: 'kill-az', zone: `${single.region}a` })
  await Promise.all(
    uses.map(({ hsm, token, key }) => loses(t, sign(hsm, key), token ? 'call' : 'key', 'CKR_DEVICE_ERROR')),
  )
})
