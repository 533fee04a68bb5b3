import test from 'ava'
import { eventsOf, startFollower } from '../audit/event-ledger.ts'
import { compareInventory, killInventory } from '../audit/inventory-example.ts'
import { agreement, makeKey } from '../support/cluster.ts'
import { startComposition } from '../support/compose/composition.ts'

test('events --follow and the inventory example get each event once while Docker kills a zone and cuts off another', async (t) => {
  const instance = await startComposition(t)
  if (instance === undefined) return
  const follower = await startFollower(t, instance, '--all')
  for (const [zone, begin, end] of [
    ['us-east-1b', instance.killZone, instance.startZone],
    ['us-east-1c', instance.cutZone, instance.joinZone],
  ] as const) {
    await begin(zone)
    await makeKey(t, instance, `without-${zone}`)
    await follower.waitFor('output', `without-${zone}`)
    await killInventory(t, instance, 5000)
    await end(zone)
    await agreement(instance, 3)
    const inside = await instance.compose('exec', '-T', 'operator', 'hsmlab', 'events', '--log', zone)
    t.regex(inside.text, new RegExp(`"without-${zone}" replicated from peer HSM`))
  }
  await compareInventory(t, instance)
  const listed = (await eventsOf(t, instance, '--all')).map(({ point }) => point)
  for (const point of listed) await follower.waitFor('output', `"${point}"`)
  const followed = follower.events().map(({ point }) => point)
  t.deepEqual(followed.filter((point) => listed.includes(point)).toSorted(), listed.toSorted())
  // The operator has its own network, so it still reads the logs of a zone that is cut off.
  t.deepEqual(follower.seen.notes.match(/(?<=Unreachable logs.*: ).*/g)?.slice(), ['us-east-1b'])
})
