import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { decodeControlFact, DEFAULT_LIMITS } from '@hsmlab/domain/cluster'
import { payloadOf } from '@hsmlab/event-store'
import { REAL_TIME_CONTROLLER_SETTINGS } from '../src/controller-env.ts'
import { LAB_REGION } from './lab/controller-lab.ts'
import { activeCluster, createCluster, right, subnetIds, type VirtualLab, virtualLab } from './lab.ts'

const DAY_MICROS = 86_400_000_000

/** Moves the time while the lab's clock runs. */
const forwardTo = async (lab: VirtualLab, atMicros: number, aheadMicros?: number): Promise<ReadonlyArray<string>> => {
  let done: ReadonlyArray<string> | undefined
  void lab
    .controller()
    .dueWork.forwardTo(atMicros, aheadMicros)
    .then((sentences) => (done = sentences))
  await lab.until(() => done !== undefined)
  return done ?? []
}

const timesOnLog = async (lab: VirtualLab): Promise<ReadonlyArray<number>> => {
  const { state, store } = lab.controller()
  const times: number[] = []
  const read = store.read(0, state().position, (_, record) => {
    const fact = decodeControlFact(payloadOf(record))
    if (E.isRight(fact)) times.push(fact.right.at)
  })
  right(await read)
  return times
}

const isInOrder = (times: ReadonlyArray<number>): boolean => times.every((at, i) => at >= (times[i - 1] ?? 0))

test('moving the clock forward creates, expires and deletes backups on schedule', async (t) => {
  const lab = await virtualLab()
  const { clusterId } = await activeCluster(lab)
  right(await lab.controller().modifyBackupRetention(LAB_REGION, { clusterId, backupRetentionDays: 7 }))
  const { dueWork } = lab.controller()
  const start = dueWork.now()
  const work: string[] = []
  for (let next = dueWork.nextDue(); next !== undefined && next < start + 15.5 * DAY_MICROS; next = dueWork.nextDue()) {
    for (const sentence of await forwardTo(lab, next)) {
      work.push(`day ${Math.round((next - start) / DAY_MICROS)}: ${sentence.replaceAll(/(backup|cluster)-\w+/g, '$1')}`)
    }
  }
  const daily = (day: number) => `day ${day}: cluster was backed up: backup.`
  const expired = (day: number) =>
    `day ${day}: The retention of backup of cluster has ended. It can be restored for 7 days.`
  const gone = (day: number) => `day ${day}: backup of cluster was deleted permanently.`
  t.deepEqual(
    work.toSorted(),
    [
      ...Array.from({ length: 15 }, (_, i) => daily(i + 1)),
      ...Array.from({ length: 9 }, (_, i) => expired(i + 7)),
      gone(14),
      gone(15),
    ].toSorted(),
  )
  t.true(isInOrder(await timesOnLog(lab)))
  await lab.close()
})

test('moving the clock forward completes delayed state transitions', async (t) => {
  const lab = await virtualLab({ settings: REAL_TIME_CONTROLLER_SETTINGS })
  const request = { hsmType: 'hsm2m.medium', mode: 'FIPS', subnetIds: subnetIds(lab) } as const
  const { clusterId, since } = right(await lab.controller().createCluster(LAB_REGION, request))
  const due = lab.controller().dueWork.nextDue() ?? 0
  t.is(due, since + 60_000_000)
  t.deepEqual(await forwardTo(lab, due), [`${clusterId} was created.`])
  t.is(lab.cluster(clusterId).phase, 'UNINITIALIZED')
  await lab.close()
})

test('a running HSM type change completes before the clock moves', async (t) => {
  const lab = await virtualLab({ settings: { limits: { ...DEFAULT_LIMITS, allowsRetiredTypes: true } } })
  const { clusterId } = await activeCluster(lab, 'hsm1.medium')
  right(await lab.controller().changeHsmType(LAB_REGION, { clusterId, hsmType: 'hsm2m.medium' }))
  await forwardTo(lab, lab.controller().dueWork.now() + DAY_MICROS)
  t.like(lab.cluster(clusterId), { hsmType: 'hsm2m.medium', phase: 'ACTIVE' })
  t.is(lab.cluster(clusterId).typeChange?.underWay, undefined)
  await lab.close()
})

test("the Region's time survives a restart", async (t) => {
  const lab = await virtualLab()
  const clusterId = await createCluster(lab)
  const goal = lab.controller().dueWork.now() + 8 * DAY_MICROS
  t.deepEqual(await forwardTo(lab, goal), [])
  t.deepEqual(await forwardTo(lab, goal - DAY_MICROS), [], 'an earlier moment changes nothing')
  await lab.close()
  await lab.open()
  t.true(lab.controller().dueWork.now() >= goal)
  await lab.clock.advance(1000)
  t.true(lab.controller().dueWork.now() >= goal + 1_000_000, 'the time goes on')
  right(await lab.controller().deleteCluster(LAB_REGION, { clusterId }))
  t.true(lab.cluster(clusterId).since >= goal)
  await lab.close()
})

test('the controller takes the shared offset, however late the request arrives', async (t) => {
  const lab = await virtualLab()
  for (const aheadMicros of [DAY_MICROS, DAY_MICROS + 1000]) {
    const atMicros = lab.clock.wallMicros() + aheadMicros
    await lab.clock.advance(3000)
    await forwardTo(lab, atMicros, aheadMicros)
    t.is(lab.controller().dueWork.now() - lab.clock.wallMicros(), aheadMicros)
  }
  await lab.close()
})

test("record times never decrease when the machine's clock is set back", async (t) => {
  const lab = await virtualLab()
  await createCluster(lab)
  lab.clock.shiftWall(-3_600_000_000)
  await createCluster(lab)
  await lab.close()
  await lab.open()
  await createCluster(lab)
  t.true(isInOrder(await timesOnLog(lab)))
  await lab.close()
})

test('the clock moves forward while no HSM responds, and the daily backup is created later', async (t) => {
  const lab = await virtualLab()
  const { clusterId } = await activeCluster(lab)
  const { dueWork } = lab.controller()
  for (const node of lab.hsmNodes.values()) node.down()
  const due = dueWork.nextDue() ?? 0
  t.deepEqual(await forwardTo(lab, due), [])
  t.true(dueWork.now() >= due)
  for (const node of lab.hsmNodes.values()) node.up()
  await lab.until(() => lab.cluster(clusterId).backups.length === 2)
  t.true((lab.cluster(clusterId).backups[1]?.takenAt ?? 0) >= due)
  await lab.close()
})
