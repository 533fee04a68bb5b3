import { cp, readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { temporaryFolder } from '@hsmlab/cloudhsm-cli/testing'
import { chainOf, first, second, status } from '../support/audit-chain.ts'
import { controlledBy } from '../support/control-server.ts'
import { hsmlab } from '../support/run-hsmlab.ts'

/** Creates a fake instance with 300 records, and a checkpoint of them. */
const withCheckpoint = async (t: ExecutionContext) => {
  const { data, shown } = await controlledBy(t, status)
  shown.records.push(...chainOf(first, 300, 1).log)
  const folder = join(data, 'audit-log', first)
  const signed = await hsmlab(data, 'audit checkpoint')
  t.is(signed.code, 0, signed.errors)
  return { data, shown, folder, checkpoint: join(folder, 'checkpoint') }
}

const save = async (t: ExecutionContext, text: string | Uint8Array): Promise<string> => {
  const path = join(temporaryFolder(t), 'saved')
  await writeFile(path, text)
  return path
}

test('checking the proof of a record needs only the file and the key', async (t) => {
  const { data, folder } = await withCheckpoint(t)
  const proof = await hsmlab(data, `audit prove --hsm ${first} --record 299`)
  const [key = ''] = (await readFile(join(data, 'audit-log/keys'), 'utf8')).split('\n')
  const nowhere = temporaryFolder(t)
  // Redirection in PowerShell and mail programs can change a file in this way.
  const saved = await save(t, Buffer.from(`\u{feff}${proof.output.trimEnd().replaceAll('\n', '\r\n')}`, 'utf16le'))
  const checked = await hsmlab(nowhere, `audit check ${saved} --key ${key}`)
  t.is(checked.code, 0, checked.output + checked.errors)
  t.regex(checked.output, /proves record 299 of hsmlab\/hsm-aaaaaaaaaaa, one of 300\nTime: .*\nSequence No : 0x12b\n/)

  const forged = await save(t, proof.output.replace('index 299', 'index 298'))
  t.regex(
    (await hsmlab(nowhere, `audit check ${forged} --key ${key}`)).output,
    /IS NOT VALID: it does not prove its record/,
  )
  const other = await hsmlab(nowhere, `audit check ${saved} --key ${key.replace(first, second)}`)
  t.regex(other.errors, /is damaged: its parts do not belong together/)
  t.regex((await hsmlab(nowhere, `audit check ${saved}`)).errors, /Name the key of the log with --key/)

  const whole = await hsmlab(nowhere, `audit check ${folder}`)
  t.regex(whole.output, /holds all 300 records that hsmlab\/hsm-aaaaaaaaaaa has signed\nThe keys are those of /)
})

test('a consistency proof shows that a later checkpoint extends an earlier checkpoint', async (t) => {
  const { data, shown, checkpoint } = await withCheckpoint(t)
  const monday = await save(t, await readFile(checkpoint))
  shown.records.splice(0, 300, ...chainOf(first, 520, 1).log)
  const proof = await save(t, (await hsmlab(data, `audit prove --since ${monday}`)).output)
  const keys = join(data, 'audit-log/keys')
  const checked = await hsmlab(data, `audit check ${monday} ${proof} --key ${keys} --json`)
  t.is(checked.code, 0, checked.output)
  t.like(checked.json, { sound: true, checked: [{ sound: true }, { sound: true }] })
  const alone = await hsmlab(data, `audit check ${proof} --key ${keys}`)
  t.is(alone.code, 4)
  t.regex(alone.output, /needs the older checkpoint: name the file with that of 300 records/)
  const tuesday = join(data, 'audit-log', first, 'checkpoint.520')
  shown.records.splice(0, 520, ...chainOf(first, 600, 1).log)
  const between = await save(t, (await hsmlab(data, `audit prove --since ${monday} --until ${tuesday}`)).output)
  t.regex((await hsmlab(data, `audit check ${monday} ${between} --key ${keys}`)).output, /from 300 records to 520/)
  const backwards = await hsmlab(data, `audit prove --since ${tuesday} --until ${monday}`)
  t.regex(backwards.errors, /is not a later checkpoint of the log of/)
  const folder = join(temporaryFolder(t), 'copy')
  await cp(join(data, 'audit-log'), folder, { recursive: true })
  t.is((await hsmlab(data, `audit check ${folder}`)).code, 0)

  const bundle = join(folder, first, 'tile/entries/001')
  await writeFile(bundle, (await readFile(bundle, 'latin1')).replace('alice', 'malet'), 'latin1')
  const altered = await hsmlab(data, `audit check ${folder}`)
  t.is(altered.code, 4)
  t.regex(altered.output, /IS NOT VALID: it holds other records than those that hsmlab\/hsm-aaaaaaaaaaa has signed/)
})

test('a checkpoint that would contradict an earlier checkpoint is refused', async (t) => {
  const { data, shown, checkpoint } = await withCheckpoint(t)
  const before = await readFile(checkpoint, 'utf8')
  const rewritten = chainOf(first, 400, 1, (record) =>
    record.sequence === 7 ? { ...record, userName: 'bob' } : record,
  )
  shown.records.splice(0, 300, ...rewritten.log)
  const refused = await hsmlab(data, 'audit checkpoint')
  t.is(refused.code, 1)
  t.regex(refused.errors, /No checkpoint for hsm-a+: its records are not those of its last checkpoint/)
  t.regex((await hsmlab(data, `audit prove --since ${checkpoint}`)).errors, /No checkpoint for hsm-a+/)
  shown.records.length = 200
  t.regex((await hsmlab(data, 'audit checkpoint')).errors, /it has 200 intact records, and its last checkpoint has 300/)
  t.is(await readFile(checkpoint, 'utf8'), before)
})

test('records after a gap are not signed', async (t) => {
  const { data, shown } = await controlledBy(t, status)
  shown.records.push(...chainOf(first, 40, 1).log, ...chainOf(second, 3, 1).log)
  shown.records.splice(17, 2)
  const { code, output } = await hsmlab(data, 'audit checkpoint')
  t.is(code, 4)
  t.regex(
    output,
    /^hsm-a+ {2}17 records .*\n {2}NOT INTACT: records 0x11 to 0x12 removed\. Only the records before it are signed\.$/m,
  )
  t.regex(output, /^hsm-b+ {2}3 records/m)
  const missing = await hsmlab(data, `audit prove --hsm ${first} --record 20`)
  t.regex(missing.errors, /has no intact record 20\. Its log has 17, counted from 0\./)
  t.regex((await hsmlab(data, 'audit prove --record 3')).errors, /Name a record with --hsm HSM --record N/)
})
