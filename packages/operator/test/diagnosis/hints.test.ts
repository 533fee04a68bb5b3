import test from 'ava'
import type { ActiveFault, ComponentState, Diagnosis, OutageCause } from '@hsmlab/protocol/local'
import { startHint, withCompositionHints } from '../../src/diagnosis/container-hints.ts'
import { withHealHints } from '../../src/diagnosis/heal-hints.ts'
import type { Monitor } from '../../src/diagnosis/monitor.ts'

const outage = (
  components: ReadonlyArray<string>,
  state: ComponentState,
  more: Partial<OutageCause> = {},
): Diagnosis => ({
  causes: [{ components, summary: 'outage', text: 'outage', ...more }],
  services: components.map((name) => ({ name, state, sinceMicros: 0 })),
  capabilities: [],
  natsServers: [],
  hsms: [],
})

const FAULTS = {
  cutProxy: { fault: 'cut', places: ['controller'], from: ['proxy'] },
  cutZone: { fault: 'cut', places: ['controller'], from: ['us-east-1a'] },
  pauseProxy: { fault: 'pause-service', service: 'proxy' },
  killProxy: { fault: 'kill-service', service: 'proxy' },
  pauseSink: { fault: 'pause-service', service: 'audit' },
  killZone: { fault: 'kill-az', zone: 'us-east-1a' },
}
const ACTIVE = Object.entries(FAULTS).map(([id, fault]) => ({ id, fault }) as unknown as ActiveFault)
const NODE = 'hsm-node-us-east-1a'

for (const [title, diagnosis, expected] of [
  ['a service that is down', outage(['client-proxy'], 'down'), 'killProxy'],
  ['a paused service', outage(['client-proxy'], 'paused'), 'pauseProxy'],
  ['a killed service that its pause keeps down', outage(['audit-sink'], 'down'), 'pauseSink'],
  ['a zone without power', outage([NODE], 'down'), 'killZone'],
  ['a path with two ends', outage(['controller', NODE], 'impaired'), 'cutZone'],
  ['a service that has crashed during a cut', outage(['controller'], 'down')],
  ['a service that does not answer the operator during a cut', outage(['controller'], 'silent')],
  ['a service that has lost NATS during a cut', outage(['controller'], 'cut-off', { summary: 'cut off from NATS' })],
  ['a proxy on another host that is down', outage(['client-proxy-2'], 'down')],
  ['a killed container in a zone without power', outage([NODE], 'down', { fix: startHint(NODE) })],
] as const)
  test(`the fix for ${title} heals ${expected ?? 'no fault'}`, (t) => {
    t.is(/chaos heal (\w+)/.exec(withHealHints(diagnosis, ACTIVE).causes[0]?.fix ?? '')?.[1], expected)
  })

const causeOfRegion = async (variables: string, ...notes: ReadonlyArray<string>) => {
  const diagnose = async () => outage(['region'], 'down', { summary: 'region is down', fix: startHint('region') })
  const monitor = { diagnose } as Partial<Monitor> as Monitor
  const completed = withCompositionHints(monitor, { variables, outdatedVolumes: async () => notes })
  return (await completed.diagnose()).causes[0]
}

test('a command that can create a container gets the variables of the first start, quoted for the shell', async (t) => {
  const lines = (await causeOfRegion("A=true\nB=\nC=it's $&\n"))?.fix?.split('\n')
  t.deepEqual(
    lines?.map((line) => /: (.*)docker compose/.exec(line)?.[1]),
    [String.raw`A=true C='it'\''s $&' `, ''],
  )
})

test('a refused volume explains the outage of its own service', async (t) => {
  const noteOf = (name: string) => `The volume ${name} is empty.\n  Accept: docker compose run ${name}`
  t.like(await causeOfRegion('A=1', noteOf('controller'), noteOf('region')), {
    summary: 'region is down',
    text: 'region is down. The volume region is empty.',
    fix: 'Accept: A=1 docker compose run region',
  })
})
