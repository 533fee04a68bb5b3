import { dirname } from 'node:path'
import test from 'ava'
import { NODE } from '@hsmlab/ports/programs'
import { PROGRAMS_ON_PATH } from '../support/on-path.ts'
import { bin, makeHome, USER1, type Arguments } from '../support/instance.ts'
import { run } from '../support/run.ts'
import { hasTools, requireTool, toolOf } from '../support/tools.ts'
import { restart, start } from './welcome-setup.ts'

/** The commands that `up` suggests. */
const hintsIn = (text: string): ReadonlyArray<string> => text.split('\nTry in this folder:\n')[1]?.split('\n') ?? []

test.serial('when started by npm, hsmlab suggests commands that work without hsmlab on the PATH', async (t) => {
  if (!hasTools(t, 'bash')) return
  const home = await makeHome(t)
  t.teardown(() => home.hsmlab('down'))
  const up = `${PROGRAMS_ON_PATH}; npm_execpath=npm INIT_CWD=/ hsmlab up --detach --empty --port 0 --data '${home.data}'`
  const { text } = await run(toolOf(t, 'bash'), ['-c', up], { cwd: home.folder })
  const [path] = /^ +export PATH=.*/m.exec(text) ?? []
  const [, environment] = hintsIn(text)
  const env = { PATH: `${dirname(process.execPath)}:/usr/bin:/bin` }
  const typed = await run(toolOf(t, 'bash'), ['-c', `${path}\n${environment}\necho "$AWS_ENDPOINT_URL"`], { env })
  t.regex(typed.text, /^http:\/\/127\.0\.0\.1:\d+$/m)
})

test.serial('the hints start with the console, and name no path if commands find the data folder', async (t) => {
  if (!hasTools(t, 'bash')) return
  const home = await makeHome(t)
  t.teardown(() => home.hsmlab('down', '--data', '.hsmlab'))
  const up = `${PROGRAMS_ON_PATH}; unset INIT_CWD HSMLAB_DATA; mkdir .hsmlab; hsmlab up --detach --port 0`
  const hints = hintsIn((await run(toolOf(t, 'bash'), ['-c', up], { cwd: home.folder })).text).join('\n')
  t.regex(hints, /^ {2}hsmlab open +#.*\n {2}eval "\$\(hsmlab env\)" +#/)
  t.notRegex(hints, /\//)
})

test.serial('the hints name no program that is not installed', async (t) => {
  for (const options of [[], ['--empty']]) {
    const home = await makeHome(t)
    t.teardown(() => home.hsmlab('down'))
    const up = [bin('hsmlab'), 'up', '--detach', '--port', '0', '--data', home.data, ...options]
    const hints = hintsIn((await run(NODE, up, { env: { PATH: home.folder } })).stdout.toString().trimEnd())
    t.true(hints.length > 1)
    for (const hint of hints) t.regex(hint, /^ {2}(?:hsmlab|eval|cloudhsm-cli) /)
  }
})

test.serial('--empty reports an existing cluster, and programs can choose between two clusters', async (t) => {
  const home = await makeHome(t)
  const [, first = ''] = /(cluster-\w+)/.exec(await start(t, home)) ?? []
  t.regex(
    await restart(t, home, '--empty'),
    new RegExp(`^Not empty: \\S+ has the cluster ${first}, .*hsmlab reset.*\n`),
  )

  const aws = requireTool(t, 'aws')
  const tool = requireTool(t, 'pkcs11-tool')
  if (aws === undefined || tool === undefined) return
  const environment = await home.asked<Readonly<Record<string, string>>>('env')
  const env = { ...process.env, ...environment }
  const ask = async (...args: Arguments): Promise<string> => {
    const asked = await run(aws, ['--endpoint-url', environment['AWS_ENDPOINT_URL'] ?? '', ...args], { env })
    t.is(asked.status, 0, asked.text)
    return asked.text.trim()
  }
  const subnet = await ask('ec2', 'describe-subnets', '--query', 'Subnets[0].SubnetId', '--output', 'text')
  const create = async (...args: Arguments): Promise<string> => {
    const cluster = ['cloudhsmv2', 'create-cluster', '--hsm-type', 'hsm2m.medium', '--mode', 'FIPS']
    return ask(...cluster, '--subnet-ids', subnet, '--query', 'Cluster.ClusterId', '--output', 'text', ...args)
  }
  const ready = 'Backups[?BackupState==`READY`]|[0].BackupId'
  const backup = await ask('cloudhsmv2', 'describe-backups', '--query', ready, '--output', 'text')
  const clone = await create('--source-backup-id', backup)
  const empty = await create()
  const text = await restart(t, home)
  for (const id of [clone, empty]) t.regex(text, new RegExp(`Cluster +${id} +\\w+ +no HSM\n`))
  t.regex(text, new RegExp(`Programs +use ${first}; choose another with: configure-pkcs11 --cluster-id ID\n`))
  const list = await home.cloudhsmCli(USER1, 'key', 'list')
  t.is(list.status, 0, list.text)
  t.regex(list.text, /There are several clusters \(cluster-\w+, cluster-\w+\)\. Choose one with: configure-cli /)
  if (!hasTools(t, 'bash')) return
  // Runs the suggested commands up to the first key.
  const proposed = hintsIn(text).map((line) => line.replace('hsmlab open', '$& --print'))
  const commands = proposed.slice(0, proposed.findIndex((line) => line.includes('--keypairgen')) + 1).join('\n')
  const typed = await run(toolOf(t, 'bash'), ['-e', '-c', `${PROGRAMS_ON_PATH}\n${commands}`], { cwd: home.folder })
  t.is(typed.status, 0, typed.text)
  t.regex(typed.text, /Key pair generated/)
})
