import test from 'ava'
import type { LocalUser, Peer } from '@hsmlab/ports'
import { seededRandom } from '@hsmlab/ports/memory'
import { loginCodes } from '../../src/console/login-codes.ts'

const OWNER: LocalUser = { kind: 'owner' }
const UNKNOWN: LocalUser = { kind: 'unknown' }

const setUp = () => {
  const time = { millis: 0 }
  const clock = { wallMicros: () => 0, monotonicMillis: () => time.millis, after: () => () => undefined }
  const { issue, redeem } = loginCodes(clock, seededRandom(1))
  const use = (code: string, peer: Peer = 'this-machine', user: LocalUser = OWNER): Promise<boolean> =>
    redeem(code, peer, async () => user)
  return { time, issue, use }
}

const CASES: ReadonlyArray<readonly [Peer, LocalUser, isRemote: boolean, 'always' | 'for ten minutes' | 'never']> = [
  ['this-machine', OWNER, false, 'always'],
  ['this-machine', { kind: 'no-table' }, false, 'always'],
  ['this-machine', UNKNOWN, false, 'for ten minutes'],
  ['this-machine', { kind: 'other', uid: 1001 }, true, 'never'],
  ['this-machine', { kind: 'failed', why: 'EMFILE' }, false, 'never'],
  ['published-port', UNKNOWN, false, 'for ten minutes'],
  ['other-machine', UNKNOWN, false, 'never'],
  ['other-machine', UNKNOWN, true, 'for ten minutes'],
]

for (const [peer, user, isRemote, when] of CASES) {
  test(`a ${isRemote ? 'remote' : 'local'} code works ${when} at ${peer} for the user ${user.kind}`, async (t) => {
    const { time, issue, use } = setUp()
    const [early, late] = [issue(isRemote), issue(isRemote)]
    time.millis = 599_999
    t.is(await use(early, peer, user), when !== 'never')
    time.millis += 1
    t.is(await use(late, peer, user), when === 'always')
    t.is(await use(late), when !== 'always', 'only a success uses up the code')
  })
}

test('only one of two simultaneous uses of a code succeeds', async (t) => {
  const { issue, use } = setUp()
  const code = issue(false)
  t.deepEqual(await Promise.all([use(code), use(code), use('')]), [true, false, false])
})

test('the oldest of too many codes is dropped', async (t) => {
  const { issue, use } = setUp()
  const [first = '', second = ''] = Array.from({ length: 257 }, () => issue(false))
  t.deepEqual([await use(first), await use(second)], [false, true])
})
