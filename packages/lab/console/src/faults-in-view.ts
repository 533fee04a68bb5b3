import { computed } from '@preact/signals'
import { placesNamedBy } from '@hsmlab/operator-api'
import { faults, type SomeFault } from './live.ts'
import { span } from './time-text.ts'
import { moment, viewedMicros } from './time.ts'

/** The faults that are active at the selected time. */
export const faultsInView = computed<ReadonlyArray<SomeFault>>(() => {
  const at = moment.value
  return faults.value.filter(({ sinceMicros, endedMicros }) =>
    at === undefined ? endedMicros === undefined : sinceMicros <= at && (endedMicros ?? Infinity) > at,
  )
})

export const namesAny = ({ fault }: SomeFault, places: ReadonlyArray<string>): boolean =>
  placesNamedBy(fault).some((place) => places.includes(place))

/** The faults that target the HSM or its zone. */
export const faultsOf = (hsm: Readonly<{ hsmId: string; availabilityZone: string }>): ReadonlyArray<SomeFault> =>
  faultsInView.value.filter((each) => namesAny(each, [hsm.hsmId, hsm.availabilityZone]))

export const endText = ({ untilMicros, endedMicros }: SomeFault): string => {
  const end = endedMicros ?? untilMicros
  return end === undefined ? 'until it is healed' : `ends in ${span(end - viewedMicros.value)}`
}
