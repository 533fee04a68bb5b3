import { cp, mkdir, rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import test from 'ava'
import type { AuditReport, FindingsReport, KeyHistory, ReplayReport } from '@hsmlab/audit'
import { makeKey } from '../support/make-key.ts'
import { startOverNats } from '../support/nats.ts'
import { wiredHosts } from '../support/own-network.ts'
import { makeHome, startInstance } from '../support/instance.ts'
import { run } from '../support/run.ts'
import { hasTools, toolOf } from '../support/tools.ts'
import { elsewhere, variablesFor } from './remote-setup.ts'

const TOKEN = 'chosen.by-the_user+1/2='

test.serial('another host needs TLS, and trusts the host names given at startup', async (t) => {
  if (!hasTools(t, 'root', 'busybox', 'curl')) return
  const [host, client] = await wiredHosts(t, toolOf(t, 'busybox'))
  const settings = ['HSMLAB_CONSOLE_HOST=0.0.0.0', 'HSMLAB_CONSOLE_NAMES=lab.test', `HSMLAB_API_TOKEN=${TOKEN}`]
  const instance = await startInstance(t, {
    permanent: true,
    enter: (command, args) => host.enter(toolOf(t, 'busybox'), ['env', ...settings, command, ...args]),
    args: ['--empty'],
  })
  const caFile = join(instance.data, 'consoleCA.crt')
  const at = `${host.address}:4581`
  const far = await elsewhere(
    t,
    { HSMLAB_URL: `https://${at}`, HSMLAB_API_TOKEN: TOKEN, HSMLAB_CA: caFile },
    client.enter,
  )
  t.like(await far.asked('replay', '--verify'), { same: true, compared: true })
  t.regex((await far.hsmlab('env')).stderr, /The AWS endpoint does not answer at .* --host 0\.0\.0\.0/)
  t.like(await far.with({ HSMLAB_URL: `http://${at}` }).asked('status'), { error: { code: 'TlsRequired' } })

  const curl = async (...args: ReadonlyArray<string>): Promise<string> => {
    const common = ['--silent', '--noproxy', '*', '--cacert', caFile, '--oauth2-bearer', TOKEN, '--output', '/dev/null']
    const to = ['--connect-to', `::${at}`, '--write-out', '%{http_code}']
    return (await run(...client.enter(toolOf(t, 'curl'), [...common, ...to, ...args]))).text
  }
  t.is(await curl('https://lab.test:4581/v1/status'), '200')
  t.is(await curl('https://other.test:4581/v1/status'), '000')
  t.is(await curl(`http://${at}/v1/status`), '403')
  t.is(await curl('http://localhost:4581/door', '--data', '{}'), '403')
})

test.serial('an unreachable service is reported, and no check passes without its logs', async (t) => {
  const instance = await startOverNats(t, '--console-port', '0')
  if (instance === undefined) return
  await makeKey(t, instance, 'invoices')
  const far = await elsewhere(t, await variablesFor(instance))
  t.like(await far.asked('audit', 'verify'), { sound: true })

  await far.hsmlab('chaos', 'kill-az', 'us-east-1b')
  const away = { log: 'us-east-1b', code: 'ServiceAway' }
  t.like(await instance.asked('replay', '--verify'), { same: true, readFromFolder: ['hsm-node-us-east-1b'] })
  const { same, logs } = await far.asked<ReplayReport>('replay', '--verify')
  t.false(same)
  t.like(logs.at(-1), away)
  t.like(await far.asked<AuditReport>('audit', 'verify'), { sound: false, unreached: [away] })
  t.like(await far.asked<FindingsReport>('audit', 'findings'), { broken: [away] })
  const history = await far.hsmlab('audit', 'key', 'invoices')
  t.regex(history.text, /INCOMPLETE: The service hsm-node-us-east-1b does not answer/)
  t.is(history.status, 4)
  await far.hsmlab('chaos', 'heal')

  const tail = far.follow('audit', 'tail', '--lines', '1')
  await tail.shows(/Opcode/)
  await far.hsmlab('chaos', 'kill-service', 'audit')
  t.regex((await tail.ended)[1], /The service audit-sink does not answer/)
  t.regex((await far.hsmlab('audit', 'verify')).text, /The service audit-sink does not answer/)
  await far.hsmlab('chaos', 'heal')

  // The folder of an operator whose services are on other hosts.
  const operator = await makeHome(t)
  await mkdir(operator.data)
  for (const name of ['keys', 'instance.json', 'operator', 'heads/operator']) {
    await cp(join(instance.data, name), join(operator.data, name), { recursive: true })
  }
  const zones = ['a', 'b', 'c'].map((zone) => `hsm-node-us-east-1${zone}`)
  const titles = ['controller', 'region', 'audit-sink', 'client-proxy', 'client-proxy-2', ...zones]
  await writeFile(join(operator.data, 'keys/elsewhere'), `${titles.join('\n')}\n`)
  t.like(await operator.asked<KeyHistory>('audit', 'key', 'invoices'), { broken: [] })
  t.like(await operator.asked('replay', '--verify'), { same: true, compared: true })

  await rm(join(operator.data, 'instance.json'))
  const stopped = await operator.hsmlab('replay', '--verify')
  t.regex(stopped.text, /The service region keeps the log kms on another host or volume/)
  t.is(stopped.status, 1)
  t.regex((await operator.hsmlab('audit', 'verify')).text, /The service audit-sink keeps the audit log on another host/)
  t.regex((await operator.hsmlab('audit', 'prove', 'key-uses-2/0')).text, /The service client-proxy-2 keeps/)
})
