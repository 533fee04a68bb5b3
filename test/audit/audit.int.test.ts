import { copyFile, readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import test from 'ava'
import type { ChainedAuditRecord } from '@hsmlab/domain/hsm'
import { makeKey } from '../support/make-key.ts'
import { until } from '../support/until.ts'
import { ADMIN, USER1, type Arguments } from '../support/instance.ts'
import { run } from '../support/run.ts'
import { shareInstance } from '../support/shared-instance.ts'
import { requireTool } from '../support/tools.ts'

const shared = shareInstance(test)

test.serial("the audit log has CloudHSM's text format, and is complete and ordered for each HSM", async (t) => {
  const instance = await shared()
  const { hsmlab, cloudhsmCli } = instance
  await makeKey(t, instance, 'first')
  await cloudhsmCli({ role: 'crypto-user', pin: 'user1:wrongpass' }, 'key', 'list')
  await cloudhsmCli(ADMIN, 'user', 'create', '--username', 'alice', '--role', 'crypto-user', '--password', 'password2')
  await cloudhsmCli(USER1, 'key', 'delete', '--filter', 'attr.label=first')
  const text = await until(
    async () => (await hsmlab('audit', 'show')).stdout.toString(),
    (shown) => shown.includes('CN_TOMBSTONE_OBJECT'),
  )
  for (const opcode of ['CN_LOGIN', 'CN_GENERATE_KEY', 'CN_CREATE_USER', 'CN_TOMBSTONE_OBJECT', 'CN_APP_FINALIZE']) {
    t.regex(text, new RegExp(`^Opcode : ${opcode} \\(0x[0-9a-f]+\\)$`, 'm'), opcode)
  }
  t.regex(text, /^Response : 163:HSM Error: RET_USER_LOGIN_FAILURE$/m)
  t.notRegex(text, /password|wrongpass/)

  const records = (await hsmlab('audit', 'show', '--json')).stdout
    .toString()
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line) as ChainedAuditRecord)
  const hsmIds = [...new Set(records.map(({ record }) => record.hsmId))]
  t.is(hsmIds.length, 3)
  for (const hsmId of hsmIds) {
    const own = records.filter(({ record }) => record.hsmId === hsmId).map(({ record }) => record.sequence)
    t.deepEqual(
      own,
      own.map((_, i) => i),
      `${hsmId} counts without a gap`,
    )
  }
  const [hsmId = ''] = hsmIds
  const one = await hsmlab('audit', 'show', '--hsm', hsmId)
  t.is(one.text.match(/^Sequence No/gm)?.length, records.filter(({ record }) => record.hsmId === hsmId).length)
})

type CheckpointOutput = Readonly<{
  logs: ReadonlyArray<Readonly<{ hsmId: string; folder: string; records: number; key: string; sound: boolean }>>
}>

test.serial("Go's transparency log verifier accepts checkpoints, proofs and tiles", async (t) => {
  const verifier = requireTool(t, 'tlog-check')
  if (verifier === undefined) return
  const instance = await shared()
  const accepts = async (...args: Arguments): Promise<string> => {
    const { status, text } = await run(verifier, args)
    t.is(status, 0, `${args.join(' ')}\n${text}`)
    return text
  }
  const save = async (name: string, ...args: Arguments): Promise<string> => {
    const { status, text, stdout } = await instance.hsmlab('audit', 'prove', ...args)
    t.is(status, 0, text)
    await writeFile(instance.file(name), stdout)
    return instance.file(name)
  }
  const monday = await instance.asked<CheckpointOutput>('audit', 'checkpoint')
  t.is(monday.logs.length, 3)
  const [log] = monday.logs
  if (log === undefined) return
  await copyFile(join(log.folder, 'checkpoint'), instance.file('monday'))
  const { hsmId, key, records } = log

  await makeKey(t, instance, 'second')
  await until(
    () => instance.asked<CheckpointOutput>('audit', 'checkpoint', '--hsm', hsmId),
    ({ logs }) => (logs[0]?.records ?? 0) > records,
  )
  const proof = await save('record.tlog-proof', '--hsm', hsmId, '--record', String(records))
  t.like(JSON.parse(await accepts('record', key, proof)), { hsmId, sequence: records })
  const growth = await save('growth', '--since', instance.file('monday'))
  t.true((await accepts('growth', key, instance.file('monday'), growth)).startsWith(`${records} `))
  t.true(Number(await accepts('folder', key, log.folder)) > records)

  await writeFile(proof, (await readFile(proof, 'utf8')).replace(/^index \d+/m, 'index 0'))
  t.regex((await run(verifier, ['record', key, proof])).text, /invalid transparency proof/)
})

test.serial('the report shows a script that checks the log without hsmlab', async (t) => {
  const [python, openssl] = [requireTool(t, 'python3'), requireTool(t, 'openssl')]
  if (python === undefined || openssl === undefined) return
  const instance = await shared()
  const { hsmlab, file, asked } = instance
  await makeKey(t, instance, '=<i>third</i>')
  const { status, text } = await hsmlab('audit', 'report', '--out', file('report.html'))
  t.is(status, 0, text)
  const page = await readFile(file('report.html'), 'utf8')
  t.regex(page, /=&lt;i&gt;third&lt;\/i&gt;/)
  const shown = /<pre id="check">([^]*?)<\/pre>/.exec(page)?.[1] ?? ''
  await writeFile(file('check.py'), shown.replaceAll('&#39;', "'").replaceAll('&lt;', '<').replaceAll('&gt;', '>'))
  const { logs } = await asked<CheckpointOutput>('audit', 'checkpoint')
  const [log, other] = logs
  if (log === undefined || other === undefined) return t.fail()
  const check = (key: string) => run(python, [file('check.py'), log.folder, key])
  t.regex(
    (await check(log.key)).text,
    new RegExp(`${log.hsmId}: all ${log.records} records are those that were signed`),
  )
  t.regex((await check(other.key)).text, /this is the key of another log/)
  const bundle = join(log.folder, 'tile/entries/000.p', String(log.records))
  await writeFile(bundle, (await readFile(bundle, 'latin1')).replace('user1', 'user2'), 'latin1')
  t.regex((await check(log.key)).text, /the records were changed/)
})
