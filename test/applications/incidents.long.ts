import test, { type ExecutionContext } from 'ava'
import { homeWith, runIncidents, withoutCounts } from '../own-program/incidents.ts'
import { read } from '../support/repository.ts'
import { hasTools, type ToolName } from '../support/tools.ts'

const runServer = async (t: ExecutionContext, server: string, tool: string, ...options: ReadonlyArray<string>) => {
  const configure = ['--configure', `client/bin/${tool} --cluster-id $HSMLAB_CLUSTER_ID`]
  const request = ['--request', "curl -sSk --noproxy '*' https://127.0.0.1:$PORT/"]
  const program = ['--setup', `sh ${server}.sh setup`, '--', 'sh', `${server}.sh`, 'serve']
  return runIncidents(await homeWith(t, 'web-servers'), ...options, ...configure, ...request, ...program)
}

const hasItsTable = test.macro(async (t, server: string, tool: string, tools: ReadonlyArray<ToolName>) => {
  if (!hasTools(t, 'curl', ...tools)) return
  const { table, text } = await runServer(t, server, tool, '--hsms', '2')
  const documented = read('docs/guides/incidents.md').split(`-- sh ${server}.sh serve`)[1]?.split('```')[2]
  t.is(withoutCounts(documented ?? ''), withoutCounts(`text\n${table}\n`), text)
})

test.serial("the manual has nginx's table of incidents", hasItsTable, 'nginx', 'configure-dyn', ['nginx', 'openssl'])

test.serial('nginx passes the gate with three HSMs and a client that is configured before each start', async (t) => {
  if (!hasTools(t, 'curl', 'nginx', 'openssl')) return
  const { status, text } = await runServer(t, 'nginx', 'configure-dyn', '--reconfigure', '--fail-on', '4')
  t.is(status, 0, text)
  t.regex(text, /during a call +allowed +lost/)
})

test.serial("the manual has Tomcat's table of incidents", hasItsTable, 'tomcat', 'configure-jce', [
  'tomcat',
  'keytool',
  'cloudhsm-jce.jar',
])
