import { Writable } from 'node:stream'
import * as E from 'fp-ts/lib/Either.js'
import { systemClock } from '@hsmlab/adapter-node'
import { isRemote, NOT_RUNNING, readInstanceFile } from '@hsmlab/adapter-node/local'
import { deletedKeyLabels } from '@hsmlab/audit'
import { runConfigure } from '@hsmlab/cloudhsm-cli'
import { awsApiClient, finishCluster } from '@hsmlab/instance'
import type { AsyncResult, InstanceStatus, Problem } from '@hsmlab/operator-api'
import type { RunningInstance } from '../ports/instance.ts'
import { awsClusters } from './clusters.ts'
import { contents } from './contents.ts'
import { faultCalls } from './inject.ts'
import { inventoryOf } from './inventory.ts'
import { logChecks } from './log-checks.ts'
import { followCluster, withOneCluster } from './one-cluster.ts'
import { rdsClient } from './rds-client.ts'
import type { InstanceConnection } from './reach.ts'
import { recordCalls } from './record-calls.ts'
import { searchFiles } from './search-files.ts'

const refused =
  (code: string) =>
  (message: string): Problem => ({ code, message })

const silent = (): Writable => new Writable({ write: (_chunk, _encoding, done) => done() })

/** Implements `RunningInstance` for a running instance. */
export const runningInstance = async ({
  address,
  control,
  folder: dataDirectory,
}: InstanceConnection): AsyncResult<RunningInstance> => {
  const instance = await readInstanceFile(dataDirectory)
  if (instance === undefined)
    return E.left({ code: NOT_RUNNING, message: `hsmlab is not running on ${dataDirectory}.` })
  const { pkcs11Socket, clientSocket, endpoint, region } = instance
  const api = awsApiClient(instance)
  const used = followCluster()
  const status: RunningInstance['status'] = async (clusterId) => {
    const whole = control.call('status', {})
    if (clusterId === undefined) return used.narrow(whole)
    return E.map((all: InstanceStatus) => withOneCluster(all, [clusterId]))(await whole)
  }
  return E.right({
    pkcs11Socket,
    clientSocket,
    status,
    diagnose: () => used.narrow(control.call('status', { diagnose: true })),
    faultHistory: () => control.call('faultHistory', {}),
    publishedLogins: () => control.call('readyMadeLogins', {}),
    losses: (faults) => control.call('faultLosses', { faults }),
    stoppable: async () => {
      const found = await control.call('stoppableServices', {})
      return E.isLeft(found) ? found : E.right(found.right.services)
    },
    ...faultCalls(control),
    alarms: () => control.call('alarms', {}),
    clockLosses: (millis) => control.call('clockLosses', { millis }),
    forward: (millis) => control.call('clockForward', { millis }, () => undefined),
    record: () => recordCalls(control),
    holdCall: (hsmIds) => control.call('holdCall', { hsmIds }),
    aws: api.ask,
    rds: rdsClient(endpoint, region),
    ...awsClusters(api, address, region, status),
    finishCluster: async () => {
      const finished = await finishCluster({ clock: systemClock, dataDirectory, endpoint, clientSocket, region })
      return E.mapLeft(({ step, why }: Readonly<{ step: string; why: string }>) =>
        refused('NotFinished')(`${step}: ${why}`),
      )(finished)
    },
    setKeyAvailabilityCheck: async (on) => {
      const flag = on ? '--enable-key-availability-check' : '--disable-key-availability-check'
      const io = { environment: { HSMLAB_DATA: dataDirectory }, output: silent(), errors: silent() }
      const code = await runConfigure('pkcs11', [flag], io)
      return code === 0 ? E.right(undefined) : E.left(refused('NotConfigured')('The availability check cannot be set'))
    },
    contents: () => contents(address, used.latest()),
    deletedLabels: () => deletedKeyLabels(address),
    inventory: () => inventoryOf(address),
    logChecks: () => logChecks(address),
    searchFiles: async (texts) => (isRemote(address) ? undefined : searchFiles(address, texts)),
  })
}
