import * as E from 'fp-ts/lib/Either.js'
import { type InstanceAddress, withControl } from '@hsmlab/adapter-node/local'
import type { ContentCache } from '@hsmlab/audit'
import { wholeRecording } from '@hsmlab/operator-api'
import type { RunIo } from '@hsmlab/scenario'
import { isOutageError, pause } from '@hsmlab/scenario/engine'
import { readResources, required, startProfile } from './host/instance-access.ts'
import { prepare } from './host/prepare.ts'
import { restoreSetupFiles } from './host/setup-files.ts'
import { type IncidentLab, observeIncident } from './incidents/observe.ts'
import type { Gate } from './incidents/result.ts'
import { exploreStepOn } from './repeat.ts'
import { handlingOf } from './search/advice.ts'
import { causeOfCall } from './search/cluster-causes.ts'

const incidentLab = (address: InstanceAddress, signal: AbortSignal): IncidentLab => {
  const contents: ContentCache = new Map()
  return {
    pause,
    now: () => performance.now(),
    profile: () => startProfile(address),
    resources: () => readResources(address, contents, signal),
    clusterErrors: async () => {
      const read = withControl(address, ({ call }) => wholeRecording((page) => call('recordedCalls', page)))
      return (await required('read the recorded calls', read)).calls.filter(isOutageError).length
    },
  }
}

/** What the scenario engine needs from this package. `gate` applies to the findings of incidents. */
export const searchPort = (gate: Gate): RunIo['search'] => ({
  exploreStepOn,
  fixOfCall: (call, needsMoreHsms) => handlingOf(causeOfCall(call, needsMoreHsms)),
  observeIncident: (stage, address) => observeIncident(stage, incidentLab(address, stage.signal), gate),
  prepare: async (...args) => {
    const state = await prepare(...args)
    if (E.isLeft(state)) return state
    const { instance, variables, files } = state.right
    return E.right({
      stateFile: instance.stateFile,
      variables,
      restoreFiles: (folder) => restoreSetupFiles(files, folder),
    })
  },
})
