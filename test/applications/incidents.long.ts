import test, { type ExecutionContext } from 'ava'
import { homeWith, runIncidents, withoutCounts } from '../own-program/incidents.ts'
import { hasTools, type ToolName } from '../support/tools.ts'

/** docs/chaos/incidents.md summarizes these results. */
const NGINX = `\
Incident                                         Result    Effect                      Fix
All connections break between two calls          survived
A call fails during a backup                     failed    lost 1 request              program: Retry every call
An HSM is replaced during a call                 failed    lost 1 request              program: Retry the call
An HSM restarts during a call                    failed    lost 1 request              program: Retry the call
The program starts together with many others     survived
A new key has not reached every HSM              not hit
Only one HSM is left                             failed    lost 1 request              program: Retry the call
An HSM throttles calls                           failed    lost 2 requests             program: Retry with backoff
The program starts after all HSMs were replaced  failed    down after the incident     deployment: Configure before each start
The program starts while an HSM is down          failed    down until the HSM returns  deployment: Add a third HSM`
const TOMCAT = NGINX.replace(
  /(?<=many others +)survived/,
  'failed    lost 1 start                program: Retry the start',
)

const runServer = async (t: ExecutionContext, server: string, tool: string, ...options: ReadonlyArray<string>) => {
  const configure = ['--configure', `client/bin/${tool} --cluster-id $HSMLAB_CLUSTER_ID`]
  const request = ['--request', "curl -sSk --noproxy '*' https://127.0.0.1:$PORT/"]
  const program = ['--setup', `sh ${server}.sh setup`, '--', 'sh', `${server}.sh`, 'serve']
  return runIncidents(await homeWith(t, 'web-servers'), ...options, ...configure, ...request, ...program)
}

const hasItsTable = test.macro(async (t, server: string, tool: string, tools: ReadonlyArray<ToolName>) => {
  if (!hasTools(t, 'curl', ...tools)) return
  const { table, text } = await runServer(t, server, tool, '--hsms', '2')
  t.is(withoutCounts(table), withoutCounts(server === 'nginx' ? NGINX : TOMCAT), text)
})

test.serial('nginx has the results that the manual describes', hasItsTable, 'nginx', 'configure-dyn', [
  'nginx',
  'openssl',
])

test.serial('nginx passes the gate with three HSMs and a client that is configured before each start', async (t) => {
  if (!hasTools(t, 'curl', 'nginx', 'openssl')) return
  const { status, text } = await runServer(t, 'nginx', 'configure-dyn', '--reconfigure', '--fail-on', '4')
  t.is(status, 0, text)
  t.regex(text, /during a call +allowed +lost/)
})

test.serial('Tomcat has the results that the manual describes', hasItsTable, 'tomcat', 'configure-jce', [
  'tomcat',
  'keytool',
  'cloudhsm-jce.jar',
])
