import { type FaultHistory, HISTORY_ENTRIES_MAX, placesNamedBy, SOURCE_LABELS, storedName } from '@hsmlab/operator-api'
import { RECOVERY_MILLIS, servicesOf } from '../evaluate/disturbances.ts'
import type { InjectedFault, Outage } from '../ports/events.ts'

export type OutageContext = Readonly<{
  /** The faults of the run. */
  spans: ReadonlyArray<InjectedFault>
  /** Converts a time of the system clock to milliseconds from the start of the load. Earlier times give 0. */
  fromWall: (wallMillis: number) => number
  /** The zones that a place is in: a zone, an HSM, or a service of a zone. */
  zonesAt: (places: ReadonlyArray<string>) => ReadonlyArray<string>
}>

/** A second client proxy has a longer name. */
const serviceOf = (component: string): string => storedName(component.replace(/(?<=^client-proxy).*/, ''))

/** The operator may see an outage this long after its fault was injected, if it has to wait for timeouts. */
const DETECTION_MILLIS = 2 * RECOVERY_MILLIS

const isNear = ({ from, to = Infinity }: InjectedFault, time: number): boolean =>
  time >= from - DETECTION_MILLIS && time <= to + DETECTION_MILLIS

const explains = (span: InjectedFault, outage: Omit<Outage, 'isOutside'>): boolean => {
  const { fault, zones, from } = span
  if (!isNear(span, outage.from) || (outage.to ?? Infinity) < from) return false
  const places = placesNamedBy(fault)
  // Every service depends on NATS, and the diagnosis may blame either end of a link.
  if (places.length === 0 || 'places' in fault || places.some((place) => place.startsWith('nats'))) return true
  return outage.zones.some((zone) => zones.includes(zone)) || outage.services.some((name) => places.includes(name))
}

/** The outages, the times without the operator, and the faults of other sources, since the load began. */
export const outagesIn = (
  history: FaultHistory,
  { spans, fromWall, zonesAt }: OutageContext,
): ReadonlyArray<Outage> => {
  const period = (from: number, to: number | undefined): Pick<Outage, 'from' | 'to'> => ({
    from: fromWall(from / 1000),
    ...(to !== undefined && { to: fromWall(to / 1000) }),
  })
  const isInRun = ({ to }: Pick<Outage, 'to'>): boolean => to !== 0
  const faults = history.faults
    .map(({ fault, text, source, sinceMicros, endedMicros }) => ({
      text: `${text}, from ${SOURCE_LABELS[source]}`,
      zones: zonesAt(placesNamedBy(fault)),
      services: servicesOf(fault),
      fault: fault.fault,
      isOutside: true,
      isOwn:
        (source === 'scenario' || source === 'docker') &&
        spans.some((span) => span.fault.fault === fault.fault && isNear(span, fromWall(sinceMicros / 1000))),
      ...period(sinceMicros, endedMicros),
    }))
    .flatMap(({ isOwn, ...fault }) => (isOwn ? [] : fault))
  const outages = history.outages
    .map(({ components, summary, isIntermittent, sinceMicros, earliestMicros, fromMicros, toMicros }) => ({
      text: `${summary}${isIntermittent ? ', intermittently' : ''}`,
      zones: zonesAt(components),
      services: components.filter((name) => zonesAt([name]).length === 0).map(serviceOf),
      since: fromWall(sinceMicros / 1000),
      ...period(fromMicros, toMicros),
      earliest: fromWall((sinceMicros === fromMicros ? earliestMicros : fromMicros) / 1000),
    }))
    .map(({ since, ...outage }) => ({
      ...outage,
      isOutside: !spans.some((span) => explains(span, { ...outage, from: since })),
    }))
  const unobserved = history.unobserved.map(({ fromMicros, toMicros }) => ({
    text: 'the operator did not run, so outages were not observed',
    zones: [],
    services: ['operator'],
    isOutside: true,
    ...period(fromMicros, toMicros),
  }))
  const oldest = history.outages.length < HISTORY_ENTRIES_MAX ? undefined : outages.find(({ to }) => to !== undefined)
  const text = 'there were too many outages to list these. See: hsmlab events --log operator'
  const omitted =
    oldest === undefined ? [] : [{ text, zones: [], services: ['operator'], isOutside: true, from: 0, to: oldest.from }]
  return [...faults, ...outages, ...unobserved, ...omitted].filter(isInRun).toSorted((a, b) => a.from - b.from)
}
