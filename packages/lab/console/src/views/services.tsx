import type { JSX } from 'preact'
import { type Diagnosis, diskText, STATE_LABELS } from '@hsmlab/operator-api'
import { Why } from '../components/why.tsx'
import { auditLagText, natsText, toneOf } from '../diagnosis-texts.ts'
import { connection, status } from '../live.ts'
import { span } from '../time-text.ts'
import { isLive, now } from '../time.ts'

type CellProperties = Pick<Diagnosis['services'][number], 'name' | 'state' | 'sinceMicros'> &
  Readonly<{ detail: string }>

const Cell = ({ name, state, sinceMicros, detail }: CellProperties): JSX.Element => (
  <li class={toneOf(state) === 'bad' ? 'at-fault' : ''}>
    <span>{name}</span>
    <span class={`dot ${toneOf(state)}`}>{`${STATE_LABELS[state]} ${span(now.value - sinceMicros)}`}</span>
    <span class="f">{detail}</span>
  </li>
)

const Cells = ({ diagnosis }: Readonly<{ diagnosis: Diagnosis }>): JSX.Element => (
  <ul>
    {diagnosis.services.map(({ nats, ...service }) => (
      <Cell key={service.name} {...service} detail={service.state === 'down' ? '–' : natsText(nats)} />
    ))}
    <li class={diagnosis.natsServers.length > 1 ? 'servers stacked' : 'servers'}>
      <ul aria-label="NATS servers">
        {diagnosis.natsServers.map(({ name, reachedBy, missedBy, ...server }) => (
          <Cell
            key={name}
            {...server}
            name={name.startsWith('nats') ? name : `NATS ${name}`}
            detail={
              server.state === 'unknown' ? '–' : `${reachedBy.length}/${reachedBy.length + missedBy.length} services`
            }
          />
        ))}
      </ul>
    </li>
    <li class="lag">
      <span>Audit lag</span>
      <span class="f">{auditLagText(diagnosis)}</span>
    </li>
  </ul>
)

/** The services, the NATS servers and the audit sink's lag in one row. The playground has none. */
export const Services = (): JSX.Element | undefined => {
  const { diagnosis, services, disks } = status.value ?? {}
  if (diagnosis === undefined) return undefined
  const disk = disks && isLive.value && <span class="f"> {diskText(disks)}.</span>
  if (services === undefined) return <p class="services f">All services run in one process.{disk}</p>
  return (
    <section class="services card" aria-label="Services" title={disks && diskText(disks)}>
      {isLive.value && connection.value === 'live' ? (
        <Cells diagnosis={diagnosis} />
      ) : (
        <p class="f">{`The state of the services is unknown ${isLive.value ? 'without a connection' : 'for this time'}.`}</p>
      )}
      <Why subject="figures" word="services" />
    </section>
  )
}
