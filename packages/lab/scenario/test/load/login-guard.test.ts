import test from 'ava'
import { loginGuard } from '../../src/load/login-guard.ts'

test('after one refusal, no login is tried until the password is confirmed', async (t) => {
  const hsm = { isRight: true, attempts: 0, checks: 0 }
  const guard = loginGuard(async () => (hsm.checks += 1) > 0 && hsm.isRight)
  const logIn = (username = 'user1') =>
    guard(username, async () => ((hsm.attempts += 1) > 0 && hsm.isRight ? 'CKR_OK' : 'CKR_PIN_INCORRECT'))
  t.is(await logIn(), 'CKR_OK')
  hsm.isRight = false
  for (let i = 0; i < 10; i += 1) t.is(await logIn(), 'CKR_PIN_INCORRECT')
  t.like(hsm, { attempts: 2, checks: 9 })
  await logIn('admin')
  t.is(hsm.attempts, 3)
  hsm.isRight = true
  t.deepEqual([await logIn(), await logIn()], ['CKR_OK', 'CKR_OK'])
  t.like(hsm, { attempts: 5, checks: 10 })
})
