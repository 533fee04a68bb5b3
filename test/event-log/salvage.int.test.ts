import { readdir, readFile, rm } from 'node:fs/promises'
import { join } from 'node:path'
import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { levelLogStorage } from '@hsmlab/adapter-leveldb'
import { restoreLog, salvageLog } from '@hsmlab/event-store'
import { damage, DAMAGES, drawFrom, intactIn, payloadText, valuesOf } from './damage-oracle.ts'
import {
  appendBatches,
  copyDirectory,
  edit,
  growLog,
  largest,
  macKey,
  makeLog,
  openLog,
  outcome,
  primitives,
  right,
  temporaryDirectory,
} from './fixture.ts'

/** Number of random trials for each kind of damage. */
const ROUNDS = 3
const OWNER = { identity: 'hsm-one', macKey }

const ends: Array<() => Promise<void>> = []
test.after.always(async () => {
  for (const end of ends) await end()
})

/** Three tables, so that the next opening starts a compaction, and a write-ahead log of two blocks with a snapshot. */
let template: string
let records: ReadonlyArray<Buffer>
test.before(async () => {
  template = await temporaryDirectory({ teardown: (end) => void ends.push(end) })
  await makeLog(template, 5)
  await growLog(template, 1)
  await growLog(template, 5)
  const log = right(await openLog(template))
  await appendBatches(log, 12)
  right(await log.saveSnapshot(log.durableHead().revision, new Uint8Array(500).fill(7)))
  await appendBatches(log, 8)
  right(await log.close())
  records = await valuesOf(template)
})

const copyOfTemplate = async (t: Parameters<typeof temporaryDirectory>[0]): Promise<string> => {
  const folder = await temporaryDirectory(t)
  await copyDirectory(template, folder)
  return folder
}

const salvage = async (folder: string) => right(await salvageLog({ ...levelLogStorage(folder), primitives }, OWNER))

const textsOf = ({ records: found }: Awaited<ReturnType<typeof salvage>>): ReadonlyArray<string | undefined> =>
  found.map((each) => (each.sound ? Buffer.from(each.payload).toString('latin1') : undefined))

for (const each of DAMAGES) {
  test.serial(`${each.file}, ${each.harm}: a salvage after two starts finds exactly the intact records`, async (t) => {
    for (let round = 0; round < ROUNDS; round++) {
      const seed = `${each.file}, ${each.harm}, ${round}`
      const [folder, draw] = [await copyOfTemplate(t), drawFrom(seed)]
      await damage(folder, each, draw)
      const losesHead = round % 3 === 2
      if (losesHead) await rm(join(folder, 'head'), { force: true })
      const intact = await intactIn(folder, records)
      for (const _ of [1, 2]) t.not((await outcome(folder))._tag, 'ServedAltered', seed)

      const salvaged = await salvage(folder)
      const expected = records.map((record, i) => (intact[i] === true ? payloadText(record) : undefined))
      const { length } = salvaged.records
      t.deepEqual(textsOf(salvaged), expected.slice(0, length), seed)
      t.false(intact.slice(length).includes(true), seed)
      t.is(salvaged.lost, intact.slice(0, length).filter((is) => !is).length, seed)
      if (!salvaged.isLossUnknown) t.is(length, records.length, seed)
      if (losesHead || each.file !== 'head') t.is(salvaged.isLossUnknown, losesHead, seed)
    }
  })
}

test('a record is salvaged when any single byte of its framing is damaged', async (t) => {
  for (const [suffix, position] of [
    ['.ldb', 40],
    ['.log', 60],
  ] as const) {
    for (let before = 1; before <= 20; before++) {
      const folder = await copyOfTemplate(t)
      const names = (await readdir(join(folder, 'log'))).filter((name) => name.endsWith(suffix)).toSorted()
      await edit(join(folder, 'log', names.at(-1)!), (bytes) => {
        const at = bytes.indexOf(records[position]!)
        t.true(at > 0)
        bytes[at - before]! ^= 0x11
      })
      const intact = await intactIn(folder, records)
      const found = textsOf(await salvage(folder)).map((text) => text !== undefined)
      t.deepEqual(found, intact, `${suffix}, ${before} bytes before the record`)
    }
  }
})

test('no record is lost when the MANIFEST is truncated at any length', async (t) => {
  const name = (await readdir(join(template, 'log'))).find((each) => each.startsWith('MANIFEST'))!
  const { length } = await readFile(join(template, 'log', name))
  for (let cut = 0; cut < length; cut += 11) {
    const folder = await copyOfTemplate(t)
    await edit(join(folder, 'log', name), (bytes) => bytes.subarray(0, cut))
    await outcome(folder)
    t.like(await salvage(folder), { lost: 0, isLossUnknown: false }, `${cut} bytes`)
  }
})

test('the number of lost records is unknown when the newest slot of the head file is damaged', async (t) => {
  for (const slot of [0, 4096]) {
    const folder = await copyOfTemplate(t)
    await edit(join(folder, 'head'), (bytes) => void (bytes[slot + 50]! ^= 1))
    await rm(await largest(folder, '.log'))
    t.true((await salvage(folder)).isLossUnknown)
  }
})

test('a torn write leaves no extra file behind after the log is reopened', async (t) => {
  const folder = await copyOfTemplate(t)
  await edit(await largest(folder, '.log'), (bytes) => Buffer.concat([bytes, bytes.subarray(0, 20)]))
  t.deepEqual(await outcome(folder), { _tag: 'Whole', records: records.length })
  t.deepEqual(
    (await readdir(join(folder, 'log'))).filter((name) => /\.(torn|damaged)$/.test(name)),
    [],
  )
})

test('a log without CURRENT is restored with its records and open count, unless it has lost records', async (t) => {
  const [whole, cut] = [await copyOfTemplate(t), await copyOfTemplate(t)]
  const restore = (folder: string) => restoreLog({ ...levelLogStorage(folder), primitives }, OWNER)
  await rm(join(whole, 'log', 'CURRENT'))
  t.regex(right(await restore(whole)) ?? '', /damaged-/)
  t.deepEqual(await valuesOf(whole), records)
  const log = right(await openLog(whole))
  t.is(log.bootCounter, 5)
  right(await log.close())
  await rm(await largest(cut, '.ldb'))
  t.deepEqual(await restore(cut), E.right(undefined))
})
