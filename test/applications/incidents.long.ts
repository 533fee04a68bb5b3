import test from 'ava'
import { homeWith, runIncidents, withoutCounts } from '../own-program/incidents.ts'
import { read } from '../support/repository.ts'
import { hasTools, type ToolName } from '../support/tools.ts'

const hasItsTable = test.macro(async (t, server: string, tool: string, tools: ReadonlyArray<ToolName>) => {
  if (!hasTools(t, 'curl', ...tools)) return
  const deployment = ['--hsms', '2', '--configure', `client/bin/${tool} --cluster-id $HSMLAB_CLUSTER_ID`]
  const request = ['--request', "curl -sSk --noproxy '*' https://127.0.0.1:$PORT/"]
  const program = ['--setup', `sh ${server}.sh setup`, '--', 'sh', `${server}.sh`, 'serve']
  const { table, text } = await runIncidents(await homeWith(t, 'web-servers'), ...deployment, ...request, ...program)
  const documented = read('docs/guides/incidents.md').split(`-- sh ${server}.sh serve`)[1]?.split('```')[2]
  t.is(withoutCounts(documented ?? ''), withoutCounts(`text\n${table}\n`), text)
})

test.serial("the manual has nginx's table of incidents", hasItsTable, 'nginx', 'configure-dyn', ['nginx', 'openssl'])

test.serial("the manual has Tomcat's table of incidents", hasItsTable, 'tomcat', 'configure-jce', [
  'tomcat',
  'keytool',
  'cloudhsm-jce.jar',
])
