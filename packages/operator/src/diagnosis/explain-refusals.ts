import type { OutageCause, Refusal, RefusalMethods, ResultOf } from '@hsmlab/protocol/local'
import type { Monitor } from './monitor.ts'

type Refusals = ResultOf<RefusalMethods['refusals']>

const textOf = ({ cause, cure = '' }: Refusal): string => `${cause} ${cure}`

/** A service that cannot know why a component is missing says only that, or refers to `hsmlab status`. */
const needsDiagnosis = (refusal: Refusal): boolean =>
  /hsmlab status|restore an HSM|two active HSMs|controller does not answer/.test(textOf(refusal))

/** Whether the call needed this component. A stopped audit sink does not explain a failed signature. */
const needs = (refusal: Refusal, component: string): boolean => {
  const missed = /\b(controller|audit-sink)\b/.exec(refusal.cause)?.[1]
  if (component === 'controller' || component === 'audit-sink') return component === missed
  if (component === 'region') return refusal.client === 'AWS'
  if (component.startsWith('client-proxy')) return refusal.client !== 'AWS'
  return component.startsWith('hsm-') ? missed === undefined : component !== 'operator'
}

/** Adds the causes of the diagnosis to the calls that could not reach a component, and to the services whose refusals are missing. */
export const explainRefusals = async (monitor: Monitor, listed: Refusals, askedMicros: number): Promise<Refusals> => {
  const { refusals, silent } = listed
  const newest = refusals.findLast(needsDiagnosis)
  if (newest === undefined && silent.length === 0) return listed
  const { causes } = await monitor.diagnose(silent.length > 0 ? askedMicros : newest?.atMicros)
  const explained = (refusal: Refusal): Refusal => {
    const isNeeded = ({ components }: OutageCause): boolean => components.some((each) => needs(refusal, each))
    const outages = needsDiagnosis(refusal) ? monitor.causesAt(refusal.atMicros).filter(isNeeded) : []
    return outages.length === 0 ? refusal : { ...refusal, outages: [...new Set(outages.map(({ text }) => text))] }
  }
  const outages = causes.filter(({ components }) =>
    components.some((each) => each === 'operator' || silent.includes(each)),
  )
  return { ...listed, refusals: refusals.map(explained), ...(outages.length > 0 && { outages }) }
}
