import { countText, visible } from '@hsmlab/base'
import {
  CAPABILITY_TITLES,
  type ComponentState,
  type Diagnosis,
  type InstanceStatus,
  isAtFault,
  type NatsConnection,
  type OutageCause,
  STATE_LABELS,
  VERDICT_LABELS,
} from '@hsmlab/operator-api'
import type { Colour } from '../colour.ts'
import { textTable, wrapped } from '../table.ts'

/** `42 s`, `5 min`, `3 h`. */
export const durationText = (millis: number): string => {
  const seconds = Math.max(0, Math.round(millis / 1000))
  if (seconds < 120) return `${seconds} s`
  return seconds < 7200 ? `${Math.round(seconds / 60)} min` : `${Math.round(seconds / 3600)} h`
}

export const stateText = (state: ComponentState, colour: Colour): string => {
  if (state === 'ok') return colour.good(STATE_LABELS.ok)
  return isAtFault(state) ? colour.bad(STATE_LABELS[state]) : STATE_LABELS[state]
}

/** Each line of a fix is one step or alternative. A command gets a line of its own, so that it can be copied. */
const stepLines = (step: string, at: number): ReadonlyArray<string> => {
  const [, advice = step, command] = /^(.*?): (.*)$/.exec(step) ?? []
  const text = wrapped(`  ${at === 0 ? 'Fix:' : '    '} ${visible(advice)}${command === undefined ? '' : ':'}`)
  return command === undefined ? [text] : [text, `       ${visible(command)}`]
}

export const causeText = ({ text, fix }: Pick<OutageCause, 'text' | 'fix'>, colour: Colour, title = 'Outage'): string =>
  [colour.bad(wrapped(`${title}: ${visible(text)}`)), ...(fix?.split('\n') ?? []).flatMap(stepLines)].join('\n')

/** The causes of an outage, and their effect on each kind of call. A cluster of one HSM limits calls without an outage. */
export const outageTexts = ({ causes, capabilities }: Diagnosis, colour: Colour): ReadonlyArray<string> => {
  if (causes.length === 0 && capabilities.every(({ verdict }) => verdict === 'yes')) return []
  const paint = { yes: colour.good, no: colour.bad, partly: colour.strong, unknown: colour.strong }
  const rows = capabilities.map(({ name, verdict }) => [
    CAPABILITY_TITLES[name],
    paint[verdict](VERDICT_LABELS[verdict]),
  ])
  const lines = textTable(rows, '  ')
    .split('\n')
    .flatMap((line, at) => {
      const limit = capabilities[at]?.limit
      return limit === undefined ? [line] : [line, wrapped(`    ${limit}`)]
    })
  return [
    ...(causes.length === 0 ? [] : [causes.map((cause) => causeText(cause, colour)).join('\n')]),
    [colour.strong('Effect on programs'), ...lines].join('\n'),
  ]
}

const connectionText = (nats: ReadonlyArray<NatsConnection> | undefined): string => {
  if (nats === undefined) return 'unknown'
  const count = nats.filter(({ isConnected }) => isConnected).length
  if (count === 0) return 'not connected'
  return count === nats.length ? 'connected' : `${count} of ${nats.length} servers`
}

export const auditText = ({ auditLag }: Diagnosis): string => {
  if (auditLag === undefined) return "The audit sink's lag is unknown."
  const { records, isEstimate } = auditLag
  const lag = records === 0 ? 'up to date' : `${countText(records, 'record')} behind`
  return isEstimate ? `By the last known positions, the audit sink is ${lag}.` : `The audit sink is ${lag}.`
}

/** The services and the NATS servers, with one row each. */
export const systemTexts = (
  { diagnosis, services: hosts }: InstanceStatus,
  nowMillis: number,
  colour: Colour,
): ReadonlyArray<string> => {
  if (hosts === undefined) return ['All services run in one process.']
  if (diagnosis === undefined) return []
  const cells = ({ name, state, sinceMicros }: Diagnosis['services'][number]): ReadonlyArray<string> => [
    name,
    stateText(state, colour),
    `${durationText(nowMillis - sinceMicros / 1000)} ago`,
  ]
  const joined = hosts.filter(({ isElsewhere }) => isElsewhere)
  const rows = [
    ['SERVICE', 'STATE', 'SINCE', 'NATS', ...(joined.length === 0 ? [] : ['HOST'])].map(colour.faint),
    ...diagnosis.services.map((service) => [
      ...cells(service),
      service.state === 'down' ? '-' : connectionText(service.nats),
      joined.find(({ title }) => title === service.name)?.address ?? '',
    ]),
    [],
    ['NATS SERVER', 'STATE', 'SINCE', 'REACHED BY'].map(colour.faint),
    ...diagnosis.natsServers.map(({ reachedBy, missedBy, ...server }) => [
      ...cells(server),
      server.state === 'unknown'
        ? 'unknown'
        : `${reachedBy.length} of ${countText(reachedBy.length + missedBy.length, 'service')}`,
    ]),
  ]
  return [[colour.strong('Services'), textTable(rows, '  ')].join('\n'), `  ${auditText(diagnosis)}`]
}
