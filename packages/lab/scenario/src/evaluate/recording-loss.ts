import { type Fault, type FaultName, printedName } from '@hsmlab/operator-api'
import { servicesOf } from './disturbances.ts'
import type { Evidence } from './evidence.ts'

/** These services record the calls that they receive, in their memory. */
const RECORDERS = ['proxy', 'region']

export const stopsService = (fault: FaultName): boolean => fault === 'kill-service' || fault === 'restart-service'

export const stopsRecorder = (fault: Fault): boolean =>
  stopsService(fault.fault) && servicesOf(fault).some((name) => RECORDERS.includes(name))

/** Says why the recording may lack calls. An outage from outside counts, because its record does not show whether the process has ended. */
export const recordingLoss = ({
  spans,
  outages = [],
}: Pick<Evidence, 'spans'> & Partial<Pick<Evidence, 'outages'>>): string | undefined => {
  const stopped = [
    ...spans.flatMap(({ fault }) => (stopsService(fault.fault) ? servicesOf(fault) : [])),
    ...outages.flatMap(({ isOutside, fault, services }) =>
      isOutside && (fault === undefined || stopsService(fault)) ? services : [],
    ),
  ]
  const names = RECORDERS.filter((name) => stopped.includes(name)).map(printedName)
  return names.length === 0
    ? undefined
    : `The recording of calls may be incomplete: ${names.join(' and ')} went down. A service records nothing meanwhile, and loses its recording with its process.`
}
