import test from 'ava'
import type { ActiveFault, ComponentState } from '@hsmlab/operator-api'
import { type OutdatedVolume, startHint, withCompositionHints } from '../../src/diagnosis/container-hints.ts'
import type { Cause, RawDiagnosis } from '../../src/diagnosis/evidence.ts'
import { fixText } from '../../src/diagnosis/fix.ts'
import { withHealHints } from '../../src/diagnosis/heal-hints.ts'
import type { Monitor } from '../../src/diagnosis/monitor.ts'

const outage = (components: ReadonlyArray<string>, state: ComponentState, more: Partial<Cause> = {}): RawDiagnosis => ({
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
  ['a path with two ends', outage(['controller', NODE], 'impaired', { kind: 'path' }), 'cutZone'],
  ['a service that has crashed during a cut', outage(['controller'], 'down')],
  ['a service that does not answer the operator during a cut', outage(['controller'], 'silent')],
  ['a service that has lost NATS during a cut', outage(['controller'], 'cut-off')],
  ['a proxy on another host that is down', outage(['client-proxy-2'], 'down')],
  ['a killed container in a zone without power', outage([NODE], 'down', { fix: startHint(NODE) })],
] as const)
  test(`the fix for ${title} heals ${expected ?? 'no fault'}`, (t) => {
    t.is(/chaos heal (\w+)/.exec(fixText(withHealHints(diagnosis, ACTIVE).causes[0]?.fix ?? [], {}))?.[1], expected)
  })

const causeOfRegion = async (variables: string, ...notes: ReadonlyArray<OutdatedVolume>) => {
  const diagnose = async () => outage(['region'], 'down', { summary: 'region is down', fix: startHint('region') })
  const monitor = { diagnose } as Partial<Monitor<RawDiagnosis>> as Monitor<RawDiagnosis>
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

test('every command names the project, and an empty variable hides no earlier value', async (t) => {
  const cause = await causeOfRegion('COMPOSE_PROJECT_NAME=second\nCOMPOSE_PROJECT_NAME=\nA=1\n')
  t.deepEqual(
    cause?.fix?.split('\n').map((line) => line.split(': ')[1]),
    [
      'A=1 docker compose -p second up -d --no-deps --no-recreate region',
      'docker compose -p second logs --tail 5 region',
    ],
  )
})

test('a refused volume explains the outage of its own service', async (t) => {
  const noteOf = (name: string) => ({ service: name, note: `The volume ${name} is empty.\n  Its fix.` })
  t.like(await causeOfRegion('A=1', noteOf('controller'), noteOf('region')), {
    summary: 'region is down',
    text: 'region is down. The volume region is empty.',
    fix: [
      'Stop the service: docker compose stop region',
      'Put the current volume back, or accept the loss: A=1 docker compose run --rm instance accept-loss region',
      'Then start it again: docker compose restart region',
    ].join('\n'),
  })
})
