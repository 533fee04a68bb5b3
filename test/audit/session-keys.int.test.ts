import { readFile } from 'node:fs/promises'
import { setTimeout as sleep } from 'node:timers/promises'
import test from 'ava'
import type { UserHistory } from '@hsmlab/audit'
import { connect } from '@hsmlab/node-client'
import { consoleActions } from '../support/audit/console-actions.ts'
import { ADMIN, startInstance } from '../support/instance.ts'

/** The instance derives its wall time from a monotonic clock, so the start of the period keeps this distance from the actions. */
const TOLERANCE_MILLIS = 300
/** The data keys that each user seals, before the period and in it. */
const SEALED = { user1: [2, 5], bob: [4, 3] } as const
const VERBS = ['generated', 'exported', 'deleted']

test('the views for people count the session keys of each user in a period, and CSV and JSON list them', async (t) => {
  const { ready, data, hsmlab, asked, cloudhsmCli, file } = await startInstance(t)
  await cloudhsmCli(ADMIN, ...'user create --username bob --role crypto-user --password password1'.split(' '))
  const users = await Promise.all(
    Object.entries(SEALED).map(async ([username, [before, during]]) => {
      const hsm = await connect({ username, password: 'password1', socket: ready.pkcs11Socket })
      t.teardown(() => hsm.close())
      const master = await hsm.generateKey('AES-256', { label: `master-${username}`, usages: ['wrapKey'] })
      const seal = async (count: number, options: object = { token: false }): Promise<void> => {
        for (let left = count; left > 0; left -= 1) {
          const key = await hsm.generateKey('AES-256', options)
          await hsm.wrapKey(master, 'AES-KW', key)
          await hsm.deleteKey(key)
        }
      }
      await seal(before)
      return { username, during, seal }
    }),
  )
  await sleep(TOLERANCE_MILLIS)
  const from = new Date()
  await sleep(TOLERANCE_MILLIS)
  for (const { during, seal } of users) await seal(during)
  await users[0]?.seal(1, { label: 'stored' })
  const period = ['--from', from.toISOString()]

  const report = await hsmlab('audit', 'report', '--out', 'report.html', ...period)
  t.regex(report.text, /: 3 changes, \d+ uses, 0 refusals, 24 actions on session keys\n/)
  const page = await readFile(file('report.html'), 'utf8')
  t.true(page.includes('The changes leave out 24 actions on session keys'))
  const rows = (await readFile(file('report-actions.csv'), 'utf8')).split('\r\n')
  const holders = (await readFile(file('report-holders.csv'), 'utf8'))
    .trim()
    .split('\r\n')
    .slice(1)
    .map((row) => row.split('","'))
  t.deepEqual(
    holders.filter((cells) => cells[12] === 'stored').map(([, , , , who, , why]) => `${who} ${why}`),
    [`${users[0]?.username} owner`, 'admin admin'],
  )
  const { lines } = await consoleActions(data, { fromMicros: from.getTime() * 1000 })
  t.deepEqual(
    lines.flatMap(({ kind, what, keyNames }) => (/change|export/.test(kind) ? `${what} ${keyNames?.name}` : [])),
    VERBS.map((what) => `${what} stored`),
  )

  for (const { username, during } of users) {
    const table = page
      .split(`<b><bdi>${username}</bdi></b>`)[1]
      ?.split('<h3>Session keys</h3>')[1]
      ?.split('</table>')[0]
    const inPage = [...(table ?? '').matchAll(/"Times"[^>]*><bdi>(\d+)/g)].map(([, times]) => Number(times))
    t.deepEqual(inPage, [during, during, during])
    const { text } = await hsmlab('audit', 'user', username, ...period)
    const whole = await asked<UserHistory>('audit', 'user', username, ...period)
    for (const verb of VERBS) {
      t.regex(text, new RegExp(`session keys +HSM +${verb} .* ${during} +\\d{4}-`))
      const own = ({ by, what, keyNames }: UserHistory['lines'][number]): boolean =>
        by === username && what === verb && keyNames?.id === 'session keys'
      const inCsv = new RegExp(`"${username}","hsm-\\w+","${verb}","1",.*"session keys"`)
      t.deepEqual(
        [
          lines.filter(own).reduce((sum, { count }) => sum + count, 0),
          whole.lines.filter(own).length,
          rows.filter((row) => inCsv.test(row)).length,
        ],
        [during, during, during],
      )
    }
  }
})
