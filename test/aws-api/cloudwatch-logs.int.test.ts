import test from 'ava'
import type { Program } from '@hsmlab/ports/programs'
import { until } from '../support/until.ts'
import { type Instance, startInstance } from '../support/instance.ts'
import { run } from '../support/run.ts'
import { requireTool } from '../support/tools.ts'

type Event = Readonly<{ timestamp: number; message: string; logStreamName: string }>
type Events = Readonly<{ events: ReadonlyArray<Event>; nextForwardToken: string }>

/** Runs `aws logs …`, and resolves to its output. Rejects with its error output if it fails. */
const logsOf =
  (command: Program, { env, ready }: Instance) =>
  async <A>(...args: ReadonlyArray<string>): Promise<A> => {
    const options = ['--endpoint-url', ready.endpoint, '--output', 'json', 'logs']
    const { status, stdout, text } = await run(command, [...options, ...args], { env })
    if (status !== 0) throw new Error(text)
    return JSON.parse(stdout.toString()) as A
  }

test('aws logs reads the audit log of a cluster, a stream for each HSM, as hsmlab audit prints it', async (t) => {
  const command = requireTool(t, 'aws')
  if (command === undefined) return
  const instance = await startInstance(t)
  const logs = logsOf(command, instance)
  const [cluster] = (await instance.status()).clusters
  const logGroupName = `/aws/cloudhsm/${cluster?.clusterId}`
  const group = ['--log-group-name', logGroupName]

  const { logGroups } = await logs<{ logGroups: ReadonlyArray<{ logGroupName: string }> }>('describe-log-groups')
  t.deepEqual(
    logGroups.map((each) => each.logGroupName),
    [logGroupName],
  )
  const { logStreams } = await logs<{ logStreams: ReadonlyArray<{ logStreamName: string }> }>(
    'describe-log-streams',
    ...group,
  )
  const hsmIds: ReadonlyArray<string> = cluster?.hsms.map(({ hsmId }) => hsmId) ?? []
  t.deepEqual(
    logStreams.map((each) => each.logStreamName),
    hsmIds.toSorted(),
  )

  await instance.cloudhsmCli({ role: 'crypto-user', pin: 'mallory:password1' }, 'key', 'list')
  const search = ['filter-log-events', ...group, '--filter-pattern', 'mallory "HSM Error"']
  const { events: refused } = await until(
    () => logs<Events>(...search),
    ({ events }) => events.length > 0,
  )
  t.regex(refused[0]?.message ?? '', /Opcode : CN_LOGIN \(0xd\)\n(.*\n)*Response : 157:HSM Error/)

  const [hsmId = ''] = hsmIds
  const stream = ['get-log-events', ...group, '--log-stream-name', hsmId, '--start-from-head']
  const pages: Event[] = []
  for (let token = ''; ;) {
    const from = token === '' ? [] : ['--next-token', token]
    const { events, nextForwardToken } = await logs<Events>(...stream, '--limit', '10', ...from)
    pages.push(...events)
    if (nextForwardToken === token) break
    token = nextForwardToken
  }
  const { stdout } = await instance.hsmlab('audit', 'show', '--hsm', hsmId)
  t.is(`${pages.map(({ message }) => message).join('\n\n')}\n`, stdout.toString())

  const nowhere = logs(
    'get-log-events',
    '--log-group-name',
    '/aws/cloudhsm/cluster-aaaaaaaaaaa',
    '--log-stream-name',
    'x',
  )
  await t.throwsAsync(nowhere, { message: /\(ResourceNotFoundException\).*The specified log group does not exist/ })
})

test('aws logs tail shows the most recent events', async (t) => {
  const command = requireTool(t, 'aws')
  if (command === undefined) return
  const instance = await startInstance(t)
  const [cluster] = (await instance.status()).clusters
  const tail = ['--endpoint-url', instance.ready.endpoint, 'logs', 'tail', `/aws/cloudhsm/${cluster?.clusterId}`]
  const output = await until(
    () => run(command, [...tail, '--since', '1h', '--filter-pattern', 'CN_CREATE_USER'], { env: instance.env }),
    ({ status, text }) => status !== 0 || text.includes('user1'),
  )
  t.is(output.status, 0, output.text)
  t.regex(output.text, /hsm-\w+ Time: /)
})
