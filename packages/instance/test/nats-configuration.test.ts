import test from 'ava'
import { natsConfiguration } from '../src/compose/nats-configuration.ts'
import { COMPOSE_ZONES } from '../src/services/compose-zone.ts'

test('each NATS server of the composition has its own port for routes, which all others dial', (t) => {
  const texts = COMPOSE_ZONES.map((zone) => natsConfiguration(zone, COMPOSE_ZONES, []))
  const servers = texts.map((text) => /listen: "0\.0\.0\.0:(\d+)"\n +advertise: "(\S+:\1)"/.exec(text) ?? [])
  t.is(new Set(servers.map(([, port]) => port)).size, COMPOSE_ZONES.length)
  for (const text of texts) for (const [, , address] of servers) t.true(text.includes(`"nats-route://${address}"`))
})
