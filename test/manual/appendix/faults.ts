import {
  CLI_CALLS,
  FAULT_EFFECTS,
  type FaultFacts,
  faultKind,
  type FaultName,
  faultNamesWith,
  STALE_EFFECTS,
  TRANSIENT_ERRORS,
} from '@hsmlab/operator-api'
import { markdownOf, markdownTable } from '../markdown.ts'

const INTRODUCTION = `# Catalogue of faults

Inject a fault [by hand](../chaos/faults.md) or [in a scenario](../chaos/write-scenarios.md#the-timeline). Its link leads to its options.
Required keys are bold. The effects are those under the [default rules](../differences/rules.md).`

const HEADINGS: Readonly<Record<FaultFacts['group'], string>> = {
  outage: 'Zones, HSMs and services',
  call: 'Single calls',
  incident: 'Incidents of a cluster',
  network: 'Network',
  disk: 'Disks',
  hardware: 'HSM hardware',
  'clock-or-feed': 'Clocks and the event feed',
}

const code = (word: string): string => `\`${word}\``

const rowOf = (name: FaultName): ReadonlyArray<string> => {
  const { summary, required, optional, isRandom } = faultKind(name)
  return [
    `[${code(name)}](commands.md#hsmlab-chaos-${name})`,
    markdownOf(summary),
    markdownOf(FAULT_EFFECTS[name]),
    [...Object.keys(required).map((key) => `**${code(key)}**`), ...Object.keys(optional).map(code)].join(', '),
    isRandom ? 'yes' : '',
  ]
}

export default (): string =>
  [
    INTRODUCTION,
    ...Object.entries(HEADINGS).flatMap(([group, heading]) => [
      `## ${heading}`,
      markdownTable(
        ['Fault', 'Action', 'Effect', 'Keys in a scenario', 'Chosen by `random`'],
        faultNamesWith('group', group as FaultFacts['group']).map(rowOf),
      ),
    ]),
    '## AWS errors',
    'The AWS SDKs retry these errors by default, and `chaos explore` injects them.',
    markdownTable(
      ['Service', 'Internal failure', 'Throttling'],
      Object.entries(TRANSIENT_ERRORS).map(([service, { internal, throttled }]) => [
        code(service),
        ...[internal, throttled].map(({ error, status }) => `${error}, ${status}`),
      ]),
    ),
    '## Stale changes',
    markdownTable(
      ['Action', 'Until the change is visible'],
      Object.entries(STALE_EFFECTS).map(([action, effect]) => [code(action), markdownOf(effect)]),
    ),
    '## Calls of cloudhsm-cli',
    CLI_CALLS.map(code).join(', '),
  ].join('\n\n')
