import {
  type Component,
  componentOf,
  componentsNeededBy,
  type OutageCause,
  type Refusal,
  type RefusalMethods,
  type ResultOf,
} from '@hsmlab/operator-api'
import type { Monitor } from './monitor.ts'

type Refusals = ResultOf<RefusalMethods['refusals']>

/** Whether an outage lies between the caller and the component that failed. A stopped audit sink does not explain a failed signature. */
const explains = ({ components }: Pick<OutageCause, 'components'>, { client, component }: Refusal): boolean => {
  const path = componentsNeededBy({ isAws: client === 'AWS', component })
  const isOnPath = (kind: Component): boolean => path.includes(kind) && (kind !== 'hsm' || kind === component)
  return components.map(componentOf).some(isOnPath)
}

/** Adds the causes of the diagnosis to the calls that could not reach a component, and to the services whose refusals are missing. */
export const explainRefusals = async (monitor: Monitor, listed: Refusals, askedMicros: number): Promise<Refusals> => {
  const { refusals, silent } = listed
  const newest = refusals.findLast(({ component }) => component !== undefined)
  if (newest === undefined && silent.length === 0) return listed
  const { causes } = await monitor.diagnose(silent.length > 0 ? askedMicros : newest?.atMicros)
  const explained = (refusal: Refusal): Refusal => {
    const outages =
      refusal.component === undefined
        ? []
        : monitor.causesAt(refusal.atMicros).filter((each) => explains(each, refusal))
    return outages.length === 0 ? refusal : { ...refusal, outages: [...new Set(outages.map(({ text }) => text))] }
  }
  const outages = causes.filter(({ components }) =>
    components.some((each) => each === 'operator' || silent.includes(each)),
  )
  return { ...listed, refusals: refusals.map(explained), ...(outages.length > 0 && { outages }) }
}
