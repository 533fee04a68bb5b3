import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import test from 'ava'
import type { AuditRecord } from '@hsmlab/domain/hsm'
import { type AuditAct, auditCsv, auditPage, type AuditPeriod } from '@hsmlab/inspect'
import { chainOf, first, second, status } from '../support/audit-chain.ts'
import { controlledBy } from '../support/control-server.ts'
import { hsmlab } from '../support/run-hsmlab.ts'

/** The user alice logs in, generates a key pair, and is refused once. */
const story = (record: AuditRecord): AuditRecord => {
  const { userName: _name, userType: _type, ...others } = record
  if (record.sequence === 1) {
    return {
      ...others,
      opcode: 'CN_GENERATE_KEY_PAIR',
      logType: 'MGMT_KEY_DETAILS_LOG',
      keyHandle: 16,
      publicKeyHandle: 15,
    }
  }
  return record.sequence === 2 ? { ...record, responseCode: 163, responseText: 'RET_USER_LOGIN_FAILURE' } : record
}

test('the audit report lists key operations by user, refusals and missing records', async (t) => {
  const { data, shown } = await controlledBy(t, status)
  shown.records.push(...chainOf(first, 3, 1_000_000, story).log, ...chainOf(second, 4, 1).log)
  shown.records.splice(4, 1)
  const out = join(data, 'report.html')
  const { code, output } = await hsmlab(data, `audit report --from 2026-05-17 --to 2026-05-17 --out ${out}`)
  t.is(code, 4)
  t.regex(
    output,
    /report\.html and .*report\.csv: 6 records, 1 refusals\nWrote .*\nNOT INTACT: hsm-b+\. See: hsmlab audit verify\n$/,
  )
  const page = (await readFile(out, 'utf8')).replaceAll(/<[^>]+>/g, ' ').replaceAll(/\s+/g, ' ')
  t.regex(page, /0x000000000000000f alice generated a key pair 1 2026-05-17 09:00:02/)
  t.regex(page, /0x0000000000000010 alice generated a key pair/)
  t.regex(page, /alice failed to log in RET_USER_LOGIN_FAILURE \(163\) hsm-a+\/2/)
  t.regex(page, /hsm-b+ 3: 0 to 3 NOT INTACT record 0x1 removed 1 records/)
  const csv = (await readFile(join(data, 'report.csv'), 'utf8')).split('\r\n')
  t.is(csv.length, 8)
  t.true(
    csv.includes(
      `"2026-05-17T09:00:02.250Z","${first}","1","alice","generated a key pair","","0x0000000000000010","","0x000000000000000f","0","SUCCESS","CN_GENERATE_KEY_PAIR","0x7014006"`,
    ),
  )

  const none = await hsmlab(data, `audit report --from 2026-05-18 --out ${out}`)
  t.regex(none.output, /: 0 records, 0 refusals/)
  t.regex((await hsmlab(data, 'audit report --from 2026-05-18 --to 2026-05-16')).errors, /is not before --to/)
  t.regex((await hsmlab(data, 'audit report --from soon')).errors, /Give a time in UTC: 2026-05-17/)
})

test('key labels are escaped in the HTML page and in the CSV file', (t) => {
  const records = chainOf(first, 2, 1, story).log.map(({ record }) => record)
  const acts: ReadonlyArray<AuditAct> = records.map((record) => ({ record, by: 'alice' }))
  const facts = { madeAt: 1, csvName: 'a.csv', usesCsvName: 'b.csv', folder: 'audit-log' }
  const shown = (label: string) => {
    const uses = { lines: [], totals: [], names: new Map(), usesCountedSinceMicros: null, gaps: [], broken: [] }
    const period: AuditPeriod = {
      fromMicros: 0,
      toMicros: 1,
      acts,
      uses,
      labels: () => label,
      logs: [],
      folder: 'audit-log',
    }
    return { page: auditPage(period, facts), csv: auditCsv(period).split('\r\n')[2] ?? '' }
  }
  const script = shown('<script>alert("1")</script>')
  t.false(script.page.includes('<script'))
  t.true(script.page.includes('&lt;script&gt;alert(&quot;1&quot;)&lt;/script&gt;'))
  t.true(script.csv.includes('"<script>alert(""1"")</script>"'))
  for (const formula of ['=1+1', '+1', '-1', '@SUM(A1)', ' =1', '\t=1', '＝1']) {
    const [before = ''] = /"[^"]*[=+\-@＝][^"]*"/.exec(shown(formula).csv.split('"0x0000000000000010",')[1] ?? '') ?? []
    t.regex(before, /^"(?:'|\\u\{9\})/, formula)
  }
  t.true(shown('a\u{202e}b\nc').page.includes('a\\u{202e}b\\u{a}c'))
  t.true(shown('Schlüssel 鍵').csv.includes('"Schlüssel 鍵"'))
})
