import { type Composition, dockerFaults } from '@hsmlab/scenario'
import { got } from './heal.ts'
import { faultOf, type Loss, type ZoneBreaker } from './measure-instance.ts'

/** Kills zones of a containerized instance, or disconnects them from the network between zones. */
export const byDocker =
  (loss: Loss, composition: Composition) =>
  (_control: unknown, region: string): ZoneBreaker => {
    const faults = dockerFaults(composition, region)
    return async (zone) => {
      got('docker', await faults.inject(faultOf(loss, zone)))
      return async () => {
        got('docker', await faults.healOwn())
        got('docker', await faults.untilHealthy())
      }
    }
  }
