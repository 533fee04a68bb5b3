import test from 'ava'
import type { ClusterId } from '@hsmlab/domain'
import { LoginState } from '@hsmlab/operator-api'
import { publishedLoginProblem, READY_MADE } from '../src/ready-made/facts.ts'

const clusterId = 'cluster-aaaaaaaaaaa' as ClusterId
const withAdmin = (state: LoginState) => [{ clusterId, logins: [{ username: 'admin', state }] }]

test('only a published login that is known to work may be used, and each other state has its own cause', (t) => {
  const states = Object.keys(LoginState.keys) as ReadonlyArray<LoginState>
  const problems = states.map((state) => publishedLoginProblem(withAdmin(state), clusterId, 'admin', 'The test'))
  t.deepEqual(
    states.filter((_, at) => problems[at] === undefined),
    ['holds'],
  )
  t.is(new Set(problems).size, states.length)
  for (const problem of problems.flatMap((each) => each ?? [])) {
    t.regex(problem, /^The test needs the published password of admin in cluster-a+, but /)
    t.false(problem.includes(READY_MADE.admin.password))
  }
})

test('the state of another user or cluster does not allow a login', (t) => {
  const clusters = withAdmin('holds')
  t.regex(publishedLoginProblem(clusters, clusterId, 'cryptoUser', 'It') ?? '', /of user1 .* no HSM could check it/)
  t.regex(publishedLoginProblem(clusters, 'cluster-bbbbbbbbbbb', 'admin', 'It') ?? '', /no HSM could check it/)
})
