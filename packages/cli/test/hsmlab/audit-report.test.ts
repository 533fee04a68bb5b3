import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import test from 'ava'
import type { AuditRecord } from '@hsmlab/domain/hsm'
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

test('the audit report names missing records, and its CSV file has the user of each record', async (t) => {
  const { data, shown } = await controlledBy(t, status)
  shown.records.push(...chainOf(first, 3, 1_000_000, story).log, ...chainOf(second, 4, 1).log)
  shown.records.splice(4, 1)
  const out = join(data, 'report.html')
  const { code, output } = await hsmlab(data, `audit report --from 2026-05-17 --to 2026-05-17 --out ${out}`)
  t.is(code, 4)
  t.regex(
    output,
    /report\.csv: 6 records of the HSMs\nWrote .*\nNOT INTACT: hsm-b+\. See: hsmlab audit verify --data \S+\n/,
  )
  const page = (await readFile(out, 'utf8')).replaceAll(/<[^>]+>/g, ' ').replaceAll(/\s+/g, ' ')
  t.regex(page, /NOT INTACT: records or files were changed.* record 0x1 removed/)
  t.regex(page, /hsm-b+ 3: 0 to 3 NOT INTACT record 0x1 removed .*out of reach\. 1 record\b/)
  const csv = (await readFile(join(data, 'report.csv'), 'utf8')).split('\r\n')
  t.is(csv.length, 8)
  t.true(
    csv.includes(
      `"2026-05-17T09:00:02.250Z","${first}","1","alice","generated a key pair","","0x0000000000000010","","0x000000000000000f","0","SUCCESS","CN_GENERATE_KEY_PAIR","0x7014006"`,
    ),
  )

  const none = await hsmlab(data, `audit report --from 2026-05-18 --out ${out}`)
  t.regex(none.output, /: 0 changes, 0 uses, 0 refusals/)
  t.regex((await hsmlab(data, 'audit report --from 2026-05-18 --to 2026-05-16')).errors, /is not before --to/)
  t.regex((await hsmlab(data, 'audit report --from soon')).errors, /Give a time in UTC: 2026-05-17/)
})
