import { Writable } from 'node:stream'
import * as E from 'fp-ts/lib/Either.js'
import { systemClock } from '@hsmlab/adapter-node'
import { isRemote, NOT_RUNNING, type InstanceAddress, readInstanceFile } from '@hsmlab/adapter-node/local'
import {
  auditReportText,
  compareReplay,
  evidenceItems,
  replayReportText,
  replaySummary,
  verifyAudit,
} from '@hsmlab/audit'
import { runConfigure } from '@hsmlab/cloudhsm-cli'
import { awsApiClient, finishCluster } from '@hsmlab/instance'
import type { AsyncResult, Problem } from '@hsmlab/protocol/local'
import type { RunningInstance, CheckResult } from '../ports/instance.ts'
import { awsClusters } from './clusters.ts'
import { contents } from './contents.ts'
import { faultCalls } from './inject.ts'
import { inventoryOf } from './inventory.ts'
import { rdsClient } from './rds-client.ts'
import type { InstanceConnection } from './reach.ts'
import { recordCalls } from './record-calls.ts'
import { searchFiles } from './search-files.ts'

const refused =
  (code: string) =>
  (message: string): Problem => ({ code, message })

const auditOf = async (address: InstanceAddress): Promise<CheckResult> => {
  const report = await verifyAudit(address)
  if (E.isLeft(report)) return { holds: false, found: report.left.message }
  // A fault may destroy an HSM's storage. The promise is that its audit records survive in the audit sink.
  const problems = evidenceItems(report.right).filter(({ state }) => state !== 'intact')
  if (!problems.every(({ isOfFormerHsm }) => isOfFormerHsm))
    return { holds: false, found: auditReportText(report.right) }
  const { length } = report.right.hsms
  const found =
    problems.length === 0
      ? `the logs of ${length} HSMs are complete and unaltered`
      : `the audit sink's records of ${length} HSMs are unaltered; ${problems.length} of them left the cluster with a damaged log`
  return { holds: true, found }
}

const replayOf = async (address: InstanceAddress): Promise<CheckResult> => {
  const report = await compareReplay(address)
  if (E.isLeft(report)) return { holds: false, found: report.left.message }
  const { same } = report.right
  return { holds: same, found: (same ? replaySummary : replayReportText)(report.right) }
}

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
  return E.right({
    pkcs11Socket,
    clientSocket,
    status: () => control.call('status', {}),
    ...faultCalls(control),
    alarms: () => control.call('alarms', {}),
    forward: (millis) => control.call('clockForward', { millis }, () => undefined),
    record: () => recordCalls(control),
    holdCall: (hsmIds) => control.call('holdCall', { hsmIds }),
    aws: api.ask,
    rds: rdsClient(endpoint, region),
    ...awsClusters(api, dataDirectory, region),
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
    contents: () => contents(address, control),
    inventory: () => inventoryOf(address),
    verifyReplay: () => replayOf(address),
    verifyAudit: () => auditOf(address),
    searchFiles: async (texts) => (isRemote(address) ? undefined : searchFiles(address, texts)),
  })
}
