import { once } from 'node:events'
import test from 'ava'
import { NODE } from '@hsmlab/ports/programs'
import { bin, makeHome, startInstance } from '../support/instance.ts'
import { PROGRAMS_ON_PATH } from '../support/on-path.ts'
import { killGroup, launch, run } from '../support/run.ts'
import { hasTools, toolOf } from '../support/tools.ts'

test('up -d and logs --tail work, and env --unset leaves only the own variables after the instance has stopped', async (t) => {
  if (!hasTools(t, 'bash')) return
  const { hsmlab, data } = await makeHome(t)
  t.teardown(() => hsmlab('down'))
  t.is((await hsmlab('up', '-d', '--port', '0', '--console-port', '0')).status, 0)
  t.is((await hsmlab('logs', '--tail', '2', '--json')).text.trim().split('\n').length, 2)
  const script = `${PROGRAMS_ON_PATH}
    env | sort; eval "$(hsmlab env --https --data '${data}')"; hsmlab down >&2 && echo stopped; eval "$(hsmlab env --unset)"; env | sort`
  const env = { PATH: process.env['PATH'], SSL_CERT_DIR: '/own', AWS_ENDPOINT_URL_SQS: 'http://127.0.0.1:1' }
  const [before, after] = (await run(toolOf(t, 'bash'), ['-c', script], { env })).stdout.toString().split('stopped\n')
  t.is(after, before)
})

test('a command says that a suspended instance does not answer, and finishes when it continues', async (t) => {
  const instance = await startInstance(t, { permanent: true })
  instance.process.kill('SIGSTOP')
  t.teardown(() => void instance.process.kill('SIGCONT'))
  const status = launch(NODE, [bin('hsmlab'), 'status', '--data', instance.data])
  t.teardown(() => killGroup(status))
  t.regex(String(await once(status.stderr, 'data')), new RegExp(`process ${instance.process.pid}\\) does not answer`))
  instance.process.kill('SIGCONT')
  t.deepEqual(await once(status, 'exit'), [0, null])
})
