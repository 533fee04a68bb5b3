import { readFile } from 'node:fs/promises'
import test, { type ExecutionContext } from 'ava'
import { type Instance, startInstance } from '../support/instance.ts'
import { openPage, openView, shareBrowser } from '../console/browser.ts'
import { commandsOn } from './commands.ts'

const browserFor = shareBrowser(test)

const KEYS = 50

/** The default screens, which must not name a removed clone or its HSMs. */
const screens = (before: string): ReadonlyArray<string> => [
  'status',
  'replay',
  'replay --verify',
  `replay --diff ${before}`,
  'replay --at now',
  ...['orders', 'gone', 'key-1'].flatMap((key) => [`replay --key ${key}`, `audit key ${key}`]),
  ...['user1', 'bob', 'admin'].map((user) => `audit user ${user}`),
  'audit inventory',
  'audit findings --all',
]

const RECORDS = ['events --all', 'audit key key-1 --all', 'audit user bob --all', 'replay --verify --json']

/** After the backup, two keys and a user are deleted. */
const prepare = async (t: ExecutionContext) => {
  const instance: Instance = await startInstance(t)
  const commands = commandsOn(t, instance)
  const { cli, succeeds } = commands
  const labels = ['orders', 'gone', ...Array.from({ length: KEYS - 2 }, (_, at) => `key-${at}`)]
  for (let at = 0; at < KEYS; at += 5)
    await Promise.all(labels.slice(at, at + 5).map((label) => commands.generate(label)))
  await cli('user create --username bob --role crypto-user --password password1')
  const backupId = await succeeds('create')
  await cli('user delete --username bob --role crypto-user')
  for (const label of ['orders', 'gone']) await cli(`key delete --filter attr.label=${label}`)
  const text = async (line: string): Promise<string> => (await instance.hsmlab(...line.split(' '))).stdout.toString()
  return { ...commands, instance, backupId, text }
}

test('a restored key and an undone replacement leave no clone on the default screens', async (t) => {
  const { instance, backup, succeeds, backupId, text } = await prepare(t)
  const before = new Date().toISOString()
  await succeeds('restore latest --key orders')
  await text('chaos aws cloudhsm:TagResource --error CloudHsmAccessDeniedException')
  t.is((await backup(`restore ${backupId} --replace --yes`)).status, 1)
  await text('chaos heal')

  const created = await text(`events --type HsmProvisioned --log hsm --from ${before}`)
  const ids = [...new Set(created.match(/\b(?:hsm|cluster)-[a-z2-7]{11}\b/g))]
  t.is(ids.length, 6, 'two clones, with one and three HSMs')
  const trace = new RegExp([...ids, 'does not run', 'restored a user', 'other clusters'].join('|'))
  for (const line of screens(before)) {
    const output = await text(line)
    t.not(output, '', line)
    t.notRegex(output, trace, line)
  }
  for (const line of RECORDS) t.regex(await text(line), trace, line)
  t.regex(await text('audit key orders'), new RegExp(`replicated +from ${backupId}`))
  t.regex(await text('replay --key orders'), new RegExp(`replicated by user1, from ${backupId}`))
  t.regex(await text(`replay --at ${created.split(' ')[0]}`), /clone of a restore/)
  t.is((await instance.hsmlab('audit', 'verify')).status, 0)

  await text(`audit report --out ${instance.file('report.html')}`)
  const report = await readFile(instance.file('report.html'), 'utf8')
  t.notRegex(report, /restored a|erased|HSM zeroized|HSM user in/)

  await succeeds(`restore ${backupId} --replace --yes`)
  const events = await text(`events --log hsm --log controller --from ${before}`)
  t.true(events.split('\n').length < 20, events)
  t.regex(await text('audit user bob'), /restored a user/, 'a replacement is an ordinary cluster')
  t.regex(await text('events --key gone'), /restored from a backup/)
})

test('the console shows one cluster after a key was restored', async (t) => {
  const browser = await browserFor(t)
  if (browser === undefined) return
  const instance = await startInstance(t)
  const { generate, cli, succeeds, backup } = commandsOn(t, instance)
  await generate('orders')
  await succeeds('create')
  await cli('key delete --filter attr.label=orders')
  const { text } = await backup('restore latest --key orders')
  const ids = [/CreateCluster +(cluster-\w+)/, /CreateHsm +(hsm-\w+)/].map((step) => step.exec(text)?.[1] ?? '')
  await generate('last')
  const { page } = await openPage(browser, instance.ready.console)
  await page
    .getByText(/\blast\b/)
    .first()
    .waitFor()
  for (const [view, content] of [
    ['Keys', 'orders'],
    ['Users', 'user1'],
    ['Backups', 'backup-'],
    ['Audit', 'orders'],
    ['Region', 'Client proxy'],
  ] as const) {
    await openView(page, view)
    await page.getByText(content).filter({ visible: true }).first().waitFor()
    // The audit lists the AWS calls of the restore, with their parameters.
    const traces = view === 'Audit' ? ['restored', 'zeroized'] : ids
    t.notRegex(await page.locator('body').innerText(), new RegExp([...traces, 'All 2 clusters'].join('|')), view)
  }
})
