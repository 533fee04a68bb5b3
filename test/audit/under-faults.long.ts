/** Runs the cases of request-cases.ts under every fault. Histories, findings and differences must be those of a calm run. */
import test from 'ava'
import { faultNames } from '@hsmlab/operator-api'
import { succeeds } from '../support/cluster.ts'
import { makeHome, startInstance, up } from '../support/instance.ts'
import { startOverNats } from '../support/nats.ts'
import { sharedOwner } from '../support/shared-instance.ts'
import { FAULT_PLANS } from './under-faults/fault-plans.ts'
import { auditRounds, checkUnder, inject, ROUND_ARGUMENTS } from './under-faults/rounds.ts'

const startRound = auditRounds(sharedOwner(test))

for (const name of faultNames) {
  test.serial(`${name} changes no verdict of the audit`, async (t) => {
    // A loss of evidence outlasts a reset, so it would affect the later rounds of a shared instance.
    const round = await startRound(t, FAULT_PLANS[name].loses && (await startInstance(t, { args: ROUND_ARGUMENTS })))
    if (round !== undefined) await checkUnder(t, round, name)
  })
}

for (const name of faultNames.filter((each) => FAULT_PLANS[each].alsoOverNats)) {
  test.serial(`${name} changes no verdict of the audit over NATS`, async (t) => {
    const own = await startOverNats(t, ...ROUND_ARGUMENTS)
    const round = own && (await startRound(t, own))
    if (round !== undefined) await checkUnder(t, round, name)
  })
}

test.serial(
  'a wrong clock of the proxy or the controller changes no verdict, and one of the region is stated',
  async (t) => {
    for (const place of ['proxy', 'controller', 'region']) {
      const round = await startRound(t)
      if (round === undefined) return
      const { hsmlab, fromMicros } = round.instance
      await succeeds(t, round.instance, 'chaos', 'clock-skew', place, '--millis', '240000')
      await round.run()
      await succeeds(t, round.instance, 'chaos', 'heal')
      if (place !== 'region') await round.check()
      const from = new Date(fromMicros / 1000).toISOString()
      for (const view of ['audit key alias/audited', 'audit findings', `replay --diff ${from}`]) {
        const { text } = await hsmlab(...view.split(' '))
        t.is(text.includes('cloudtrail has misdated records'), place === 'region', `${place}: ${text}`)
      }
    }
  },
)

test.serial('kills of the other services change no verdict of the audit', async (t) => {
  const instance = await startOverNats(t, ...ROUND_ARGUMENTS)
  const round = instance && (await startRound(t, instance))
  if (round === undefined) return
  await round.run()
  for (const service of ['region', 'controller', 'audit']) {
    await inject(round.instance, 'restart-service', { values: () => ({ service }) })
    await round.check({ mayLose: true })
  }
})

test.serial(
  'the audit of a killed instance, and of its saved state, is that of a calm run or states its gap',
  async (t) => {
    const instance = await startInstance(t, { permanent: true, args: ROUND_ARGUMENTS })
    const round = await startRound(t, instance)
    if (round === undefined) return
    await round.run()
    await instance.kill()
    await round.check({ mayLose: true })
    await succeeds(t, instance, 'save', instance.file('saved'))
    const home = await makeHome(t)
    await up(t, home, '--from', instance.file('saved'))
    await round.check({ mayLose: true, data: home.data })
  },
)
