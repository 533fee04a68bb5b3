import { isoTimeText, type ListedEvent, namedKeyText, pointText } from '@hsmlab/audit'
import { visible } from '@hsmlab/base'
import { type Colour, withRealCodes } from '../colour.ts'
import { brokenLines, widthOf } from '../layout/wrap-line.ts'
import { POINT_WIDTH, TYPE_WIDTH } from './event-text.ts'

const PLACE_WIDTH = 'us-east-1a'.length

/** Terminals of these widths have room for a further column. */
const WITH_POINT = 110
const WITH_TYPE = 140

type Disruption = Readonly<{ title: string; paint: 'bad' | 'good' }>

/** The title replaces the log's name and the first word, so that these events stand out also without colours. */
const DISRUPTIONS: Readonly<Record<string, Disruption>> = {
  FaultInjected: { title: 'FAULT', paint: 'bad' },
  FaultEnded: { title: 'FAULT', paint: 'good' },
  OutageBegan: { title: 'OUTAGE', paint: 'bad' },
  OutageChanged: { title: 'OUTAGE', paint: 'bad' },
  OutageEnded: { title: 'OUTAGE', paint: 'good' },
}

/** The types that have this title on a terminal, such as FAULT. Empty for any other text. */
export const typesTitled = (text: string): ReadonlyArray<string> =>
  Object.entries(DISRUPTIONS).flatMap(([type, { title }]) => (title === text.toUpperCase() ? type : []))

/** Leaves out the id of a key whose name is unique, and names the cluster if there are several. */
const shortText = ({ description, type, keys, log, clusterId = '', hasSeveralClusters }: ListedEvent): string => {
  let text = description.text.replace(/^HSM /, `${log} `).replace(/^(?:fault|outage) /, '')
  for (const key of type === 'AliasPointed' ? [] : keys) {
    const [name] = key.names
    if (name === undefined || !key.isUnique) continue
    // KMS labels its keys in the HSMs with their ARNs.
    const short = key.id.startsWith('arn:') ? name : `"${name.replace(/^arn:\S+(?=:key\/)/, '…')}"`
    text = text.replace(namedKeyText(key), () => short)
  }
  return hasSeveralClusters === true && !text.includes(clusterId) ? `${text}, in ${clusterId}` : text
}

/** Returns a function that formats the events of one listing for a terminal. `width` gives its current columns. */
export const terminalEvents = (width: () => number, colour: Colour): ((event: ListedEvent) => string) => {
  let [lastDay, placeWidth] = ['', PLACE_WIDTH]
  return (event) => {
    const { atMicros, log, position, type, zone } = event
    const [day = '', time = ''] = isoTimeText(atMicros).split('T')
    const heading = day === lastDay ? [] : [colour.strong(`${day} (UTC)`)]
    lastDay = day
    const disruption = DISRUPTIONS[type]
    const paint = disruption === undefined ? String : colour[disruption.paint]
    placeWidth = Math.max(placeWidth, zone?.length ?? 0)
    const columns = [
      colour.faint(time.slice(0, 'HH:MM:SS.mmm'.length)),
      ...(width() < WITH_POINT ? [] : [colour.faint(pointText(log, position).padEnd(POINT_WIDTH))]),
      ...(width() < WITH_TYPE ? [] : [type.padEnd(TYPE_WIDTH)]),
      paint((disruption?.title ?? zone ?? log).padEnd(placeWidth)),
      '',
    ].join('  ')
    const text = paint(visible(shortText(event)))
    return withRealCodes([...heading, ...brokenLines(columns + text, width(), widthOf(columns))].join('\n'))
  }
}
