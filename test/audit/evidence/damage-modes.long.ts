import test from 'ava'
import { NODE } from '@hsmlab/ports/programs'
import { agreement, succeeds } from '../../support/cluster.ts'
import { bin, type Home, up } from '../../support/instance.ts'
import { overNats, startNats } from '../../support/nats.ts'
import { run } from '../../support/run.ts'
import { sharedOwner } from '../../support/shared-instance.ts'
import { inflict, mistakesIn, shareEvidence } from './damage-matrix.ts'
import { accusesNothing, isClean, readAll, READERS, summaryOf, VERIFIERS } from './readers.ts'
import { BACKUPS, damageNamed } from './stores.ts'

/** Repeats cases of damage.long.ts on saved states and running instances, and damages several stores together. */

const evidenceFor = shareEvidence(sharedOwner(test))

const CASES = [
  ['replaced', 'remove the folder'],
  ['replaced', 'roll back the folder'],
  ['replaced', 'alter an entry'],
  ['backups', 'remove the database'],
  ['backups', 'alter an entry'],
] as const

/** Runs each command in a process of its own, as a user does. */
const withProcesses = (home: Home): Home => ({
  ...home,
  hsmlab: (...args) => run(NODE, [bin('hsmlab'), ...args], { cwd: home.folder }),
})

for (const [index, [target, title]] of CASES.entries()) {
  test.serial(`${target}, ${title}: the readers notice this in a saved state`, async (t) => {
    const evidence = await evidenceFor(t)
    const damaged = await inflict(evidence, target === 'backups' ? BACKUPS : evidence[target], damageNamed(title))
    const state = evidence.home.file(`${index}.hsmlab`)
    await succeeds(t, evidence.home, 'save', state)
    const home = index === 0 ? withProcesses(evidence.home) : evidence.home
    t.deepEqual(mistakesIn(evidence, damaged, await readAll(home, READERS, '--data', state)), [])
  })
}

for (const mode of ['in one process', 'over NATS']) {
  for (const [target, title] of CASES) {
    for (const moment of title.startsWith('remove') ? ['before', 'after'] : ['before']) {
      test.serial(`${target}, ${title} ${moment} a start ${mode}: the readers notice this`, async (t) => {
        const evidence = await evidenceFor(t)
        const { home } = evidence
        const server = mode === 'over NATS' ? await startNats(t) : null
        if (server === undefined) return
        const store = target === 'backups' ? BACKUPS : evidence[target]
        if (moment === 'before') await inflict(evidence, store, damageNamed(title))
        const running = await up(t, home, ...(server === null ? [] : overNats(server)))
        await agreement(home, 3)
        if (moment === 'after') {
          // The instance must not answer from the results of this first reading.
          await accusesNothing(t, home)
          await inflict(evidence, store, damageNamed(title))
        }
        const whileRunning = mistakesIn(evidence, [store], await readAll(home))
        await running.stop()
        const stopped = mistakesIn(evidence, [store], await readAll(home))
        t.deepEqual({ whileRunning, stopped }, { whileRunning: [], stopped: [] })
      })
    }
  }
}

for (const title of ['remove the folder', 'roll back the folder']) {
  test.serial(`current, ${title}: a start does not hide the loss of an export`, async (t) => {
    const evidence = await evidenceFor(t)
    const { home } = evidence
    await inflict(evidence, evidence.current, damageNamed(title))
    const running = await up(t, home)
    await agreement(home, 3)
    // The HSM's log grows beyond its former length.
    for (let session = 0; session < 20; session++) await home.cloudhsmCli(undefined, 'cluster', 'hsm-info')
    const whileRunning = await readAll(home)
    await running.stop()
    t.deepEqual([...whileRunning, ...(await readAll(home))].filter(isClean).map(summaryOf), [])
  })

  for (const target of ['replaced', 'current'] as const) {
    test.serial(`${target}, ${title}: the same damage to the audit sink's log does not hide an export`, async (t) => {
      const evidence = await evidenceFor(t)
      const olderCopies = new Map([['audit', evidence.olderCopies.get(evidence[target])!]])
      await inflict(evidence, evidence[target], damageNamed(title))
      await inflict(
        { ...evidence, olderCopies },
        'audit',
        damageNamed(title.replace('folder', 'database and both heads')),
      )
      t.deepEqual((await readAll(evidence.home, VERIFIERS)).filter(({ status }) => status === 0).map(summaryOf), [])
    })
  }
}
