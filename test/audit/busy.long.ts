import { statSync } from 'node:fs'
import { cp, readdir, readFile, rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import * as s3 from '@aws-sdk/client-s3'
import test, { type ExecutionContext } from 'ava'
import type { AuditReport, FindingsReport } from '@hsmlab/audit'
import { SEED } from '@hsmlab/ports/seed'
import { TAMPERINGS } from '../support/audit/tamperings.ts'
import { startWriteLoad } from '../support/audit/write-load.ts'
import { hsmsOf, makeKey, replaceHsm, succeeds } from '../support/cluster.ts'
import { labelsOf } from '../support/nats-services.ts'
import { overNats, startNats } from '../support/nats.ts'
import {
  ADMIN,
  type Home,
  makeHome,
  type PermanentInstance,
  startInstance,
  up,
  type Arguments,
} from '../support/instance.ts'
import { rewriteAudit } from '../support/rewrite-audit.ts'
import { until } from '../support/until.ts'
import { hasLoadTools, readEverything } from './busy-setup.ts'

/** The logs grow while they are read, so each round takes longer than the one before by a factor. */
const ROUNDS = 2

/** The options of `hsmlab up` for a new instance. `undefined`: a tool is missing. */
const MODES: Readonly<Record<string, (t: ExecutionContext) => Promise<Arguments | undefined>>> = {
  embedded: async (t) => (hasLoadTools(t) ? [] : undefined),
  'over NATS': async (t) => {
    const server = hasLoadTools(t) ? await startNats(t) : undefined
    return server && overNats(server)
  },
}

const copyOf = async (t: ExecutionContext, { data }: Home): Promise<Home> => {
  const home = await makeHome(t)
  await cp(data, home.data, { recursive: true })
  return home
}

const restart = async (t: ExecutionContext, home: Home, options: Arguments): Promise<PermanentInstance> => ({
  ...home,
  ...(await up(t, home, ...options)),
})

/** The HSMs for which `audit verify` reports a defect. */
const accusedBy = async (home: Home): Promise<ReadonlyArray<string>> =>
  (await home.asked<AuditReport>('audit', 'verify')).hsms.flatMap(({ hsmId, findings }) =>
    findings.length > 0 ? hsmId : [],
  )

for (const [modeIndex, [mode, optionsOf]] of Object.entries(MODES).entries()) {
  test.serial(`${mode}: readers raise no alarm in ${ROUNDS} rounds under load, nor after a kill`, async (t) => {
    const options = await optionsOf(t)
    if (options === undefined) return
    const instance = await startInstance(t, { permanent: true, args: options })
    const load = await startWriteLoad(t, instance)
    for (let round = 0; round < ROUNDS; round += 1) await readEverything(t, instance, load)
    await load.stop()
    await startWriteLoad(t, instance)
    await instance.kill()
    // Services in separate processes keep their logs locked until they detect the kill.
    const { status, text } = await until(
      () => instance.hsmlab('audit', 'verify'),
      (result) => !/NOT CHECKED|is open in another process/.test(result.text),
    )
    t.is(status, 0, text)
  })

  test.serial(`${mode}: readers raise no alarm while HSMs are replaced and users are created`, async (t) => {
    const options = await optionsOf(t)
    if (options === undefined) return
    const instance = await startInstance(t, { permanent: true, args: options })
    const load = await startWriteLoad(t, instance)
    const work = { isDone: false }
    const changes = async (): Promise<void> => {
      for (let round = 0; round < 3; round += 1) await replaceHsm(t, instance, (await hsmsOf(instance))[0])
      for (let round = 0; round < 10; round += 1) {
        const user = ['--username', `user${round + 10}`, '--role', 'crypto-user', '--password', 'password1']
        t.is((await instance.cloudhsmCli(ADMIN, 'user', 'create', ...user)).status, 0)
      }
    }
    const repeat = async (read: () => Promise<void>): Promise<void> => {
      while (!work.isDone) await read()
    }
    await Promise.all([
      changes().finally(() => (work.isDone = true)),
      repeat(() => succeeds(t, instance, 'replay', '--verify')),
      repeat(() => succeeds(t, instance, 'audit', 'verify')),
      repeat(async () => {
        const { findings, broken } = await instance.asked<FindingsReport>('audit', 'findings')
        t.deepEqual([findings.filter(({ rule }) => rule === 'users-out-of-step'), broken], [[], []])
      }),
    ])
    t.true(load.acknowledged().encryptions > 0)
  })

  test.serial(`${mode}: audit records that an insider has rewritten are found under load`, async (t) => {
    if ((await optionsOf(t)) === undefined) return
    const original = await startInstance(t, { permanent: true })
    for (const label of ['first', 'second']) await makeKey(t, original, label)
    const { hsms } = await original.asked<AuditReport>('audit', 'verify')
    const [{ hsmId } = { hsmId: undefined }] = hsms.toSorted((a, b) => b.records - a.records)
    if (hsmId === undefined) return t.fail('no HSM has records')
    await original.stop()
    // Each case needs a start, so the modes share the cases. The seed decides how.
    for (const [what, change] of TAMPERINGS.filter((_, index) => (SEED + index) % 2 === modeIndex)) {
      const home = await copyOf(t, original)
      await rewriteAudit(home.data, hsmId, (records) => change(records, hsmId))
      const instance = await restart(t, home, (await optionsOf(t)) ?? [])
      const load = await startWriteLoad(t, instance)
      t.deepEqual(await accusedBy(instance), [hsmId], what)
      t.is((await instance.hsmlab('audit', 'report', '--out', instance.file('report.html'))).status, 4, what)
      await load.stop()
      await instance.stop()
    }
  })

  test.serial(`${mode}: an HSM whose whole folder was rolled back is found under load`, async (t) => {
    const options = await optionsOf(t)
    if (options === undefined) return
    const first = await startInstance(t, { permanent: true, args: options })
    const [{ hsmId, availabilityZone } = { hsmId: '', availabilityZone: '' }] = await hsmsOf(first)
    await first.stop()
    const older = await copyOf(t, first)
    const second = await restart(t, first, options)
    const labels = ['one', 'two', 'three']
    for (const label of labels) await makeKey(t, second, label)
    t.deepEqual(await accusedBy(second), [])
    await second.stop()
    const folderIn = ({ data }: Home): string => join(data, 'hsm', availabilityZone, hsmId)
    await rm(folderIn(first), { recursive: true })
    await cp(folderIn(older), folderIn(first), { recursive: true })
    const instance = await restart(t, first, options)
    await startWriteLoad(t, instance)
    t.deepEqual(await accusedBy(instance), [hsmId])
    t.regex((await instance.hsmlab('audit', 'verify')).text, /storage was rolled back or replaced/)
    const kept = await labelsOf(instance)
    t.deepEqual(
      labels.filter((label) => !kept.includes(label)),
      [],
      'new keys take the handles of no older ones',
    )
  })

  test.serial(`${mode}: an object's file that is changed under load is found, and no other`, async (t) => {
    const options = await optionsOf(t)
    if (options === undefined) return
    const instance = await startInstance(t, { permanent: true, args: options })
    const credentials = { accessKeyId: '000000000000', secretAccessKey: 'x' }
    const { endpoint } = instance.ready
    const client = new s3.S3Client({ endpoint, region: 'us-east-1', credentials, forcePathStyle: true })
    await client.send(new s3.CreateBucketCommand({ Bucket: 'evidence' }))
    await client.send(new s3.PutObjectCommand({ Bucket: 'evidence', Key: 'changed', Body: Buffer.alloc(100_000) }))
    const folder = join(instance.data, 's3', 'objects')
    const paths = (await readdir(folder, { recursive: true })).map((name) => join(folder, name))
    const file = paths.find((path) => statSync(path).size > 100_000) ?? ''
    const load = await startWriteLoad(t, instance)
    const bytes = await readFile(file)
    bytes.writeUInt8(bytes.readUInt8(50_000) ^ 1, 50_000)
    await writeFile(file, bytes)
    for (let round = 0; round < 3; round += 1) {
      const { sound, objects } = await instance.asked<AuditReport>('audit', 'verify')
      t.false(sound)
      t.like(objects?.flaws, [{ bucket: 'evidence', key: 'changed', is: 'damaged' }])
      t.is(objects?.flaws.length, 1)
    }
    await load.stop()
  })
}
