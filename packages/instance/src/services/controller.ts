import * as E from 'fp-ts/lib/Either.js'
import { recordCopy } from '@hsmlab/adapter-leveldb'
import { keepCustomerCas } from '@hsmlab/adapter-node/local'
import { fromBase64 } from '@hsmlab/base'
import {
  CONTROLLER_LOG,
  DEFAULT_CONTROLLER_SETTINGS,
  localController,
  openController,
  REAL_TIME_CONTROLLER_SETTINGS,
  stoppedController,
  VAULT_DAMAGED,
  withAllowances,
  withBackupDay,
  withOpenWindows,
} from '@hsmlab/controller'
import { isDamage, logProblem } from '@hsmlab/event-store'
import { answeringProbes, type FaultyService, faultyService } from '@hsmlab/faults'
import { AWS_METHODS, CONTROLLER_METHODS, type ControllerHandle, ControllerKeys } from '@hsmlab/operator-api'
import { strictnessOf } from '@hsmlab/ports'
import { subjects } from '@hsmlab/protocol'
import { type ControllerSide, controllerSide, controllerSideHandlers, stoppedControllerSide } from '@hsmlab/region'
import type { StartFailure } from '../start-failure.ts'
import { ANY } from './any-subject.ts'
import { keepHsmSubnets } from './keep-hsm-subnets.ts'
import { keepRecordCopy } from './keep-record-copy.ts'
import { rawPair } from './keys.ts'
import {
  type OpenService,
  operatorServer,
  readOwnKeys,
  serverOf,
  type ServiceHost,
  type ServiceOptions,
} from './open-service.ts'
import { answeringRegion } from './service-calls.ts'
import type { Service } from './service.ts'

/** While the controller is paused, its calls wait. It has no metrics then, because it hears from no HSM. */
const gatedSide = (gate: FaultyService['gate'], side: ControllerSide): ControllerSide => {
  const gated =
    <Args extends ReadonlyArray<unknown>, A>(ask: (...args: Args) => A | Promise<A>) =>
    async (...args: Args): Promise<A> => {
      if (gate.isClosed()) await gate.passed()
      return ask(...args)
    }
  return {
    ...side,
    view: gated(side.view),
    metrics: () => (gate.isClosed() ? [] : side.metrics()),
    services: side.services.map((service) => ({
      ...service,
      rows: Object.fromEntries(
        Object.entries(service.rows).map(([name, row]) => [name, { ...row, run: gated(row.run) }]),
      ),
    })),
  }
}

const open = async (host: ServiceHost): Promise<E.Either<StartFailure, OpenService>> => {
  const keys = readOwnKeys(host, ControllerKeys)
  if (E.isLeft(keys)) return keys
  const answering = answeringRegion(host, 'controller')
  if (E.isLeft(answering)) return answering
  const { env, paths, logs, isLogToMake, options } = host
  const { signingKey, channelKey, racks } = keys.right
  const logMacKey = fromBase64(keys.right.logMacKey)
  const faulty = faultyService('controller', env)
  faulty.set(host.faults)
  const { disk, replacement } = logs.storageIn(paths.controller)
  const vault = logs.storageIn(paths.vault)
  const settings = options.controllerSettings ?? DEFAULT_CONTROLLER_SETTINGS
  const opened = await openController(
    {
      ...env,
      ...answeringProbes(faulty.ports),
      disk: faulty.disk(disk),
      replacement,
      vault: faulty.disk(vault.disk),
      isVaultLow: vault.space.isLow,
    },
    {
      signingKey: rawPair(signingKey),
      controllerKey: rawPair(channelKey),
      hsmNodes: new Map(racks.map(({ availabilityZone, publicKey }) => [availabilityZone, fromBase64(publicKey)])),
      startHsmNode: host.startHsmNode,
      logMacKey,
      create: isLogToMake('controller'),
      settings: withOpenWindows(settings, strictnessOf(options)),
    },
  )
  const serviceOf = (controller: ControllerHandle, side: ControllerSide) => ({
    apis: { controller },
    vantage: faulty,
    setFaults: faulty.set,
    release: faulty.release,
    metrics: side.metrics,
    forOperator: operatorServer(CONTROLLER_METHODS, controller),
    answerRegion: answering.right(() => serverOf(AWS_METHODS, controllerSideHandlers(env, side))),
    controllerSide: side,
  })
  if (E.isLeft(opened)) {
    const { left } = opened
    const cause = left._tag === 'VaultUnavailable' ? left.cause : left
    if (!isDamage(cause)) return E.left({ _tag: 'ControllerFailed', cause: left })
    env.logger.log('error', 'log: damaged, its service is stopped', { log: CONTROLLER_LOG.name, why: left._tag })
    const why = cause === left ? undefined : VAULT_DAMAGED
    const problem = logProblem({ kind: 'damaged', cause }, CONTROLLER_LOG.name, CONTROLLER_LOG.title, why)
    const stopped = serviceOf(stoppedController(problem), stoppedControllerSide(env, problem))
    return E.right({ ...stopped, close: async () => undefined })
  }
  const controller = opened.right
  controller.setFaults(host.faults.faults)
  keepCustomerCas(controller, paths.root, env.logger)
  const subnetsSaved = keepHsmSubnets(controller, paths.root, env.logger)
  // One lost record can make a whole cluster unusable, and the log is small.
  const copyRecords = keepRecordCopy(controller.store, recordCopy(paths.controller))
  const updateCopy = async (): Promise<void> => (logs.isOnDisk(paths.controller) ? copyRecords() : undefined)
  controller.onChange(() => void updateCopy())
  void updateCopy()
  const side = gatedSide(faulty.gate, controllerSide({ controller, random: env.random }))
  return E.right({
    ...serviceOf(localController(controller, env.engine, host.loseFeed), side),
    setFaults: (state) => {
      faulty.set(state)
      controller.setFaults(state.faults)
    },
    onChange: controller.onChange,
    close: async () => {
      await updateCopy()
      await controller.close()
      await subnetsSaved()
    },
  })
}

type Environment = Readonly<Record<string, string | undefined>>

const read = (environment: Environment): E.Either<string, ServiceOptions> => {
  const { HSMLAB_HSM_QUOTA: quota = '', HSMLAB_BACKUP_DAY: backupDay = '' } = environment
  if (!/^\d{0,4}$/.test(quota)) return E.left('HSMLAB_HSM_QUOTA is not a number of HSMs')
  if (!/^\d{0,9}$/.test(backupDay)) return E.left('HSMLAB_BACKUP_DAY is not a number of milliseconds')
  const pace = environment['HSMLAB_TIME_SCALE'] === 'real' ? REAL_TIME_CONTROLLER_SETTINGS : DEFAULT_CONTROLLER_SETTINGS
  const allowed = withAllowances(pace, {
    hsmQuota: quota === '' ? undefined : Number(quota),
    allowHsm1: environment['HSMLAB_ALLOW_HSM1'] === 'true',
  })
  return E.right({
    controllerSettings: withBackupDay(allowed, backupDay === '' ? undefined : Number(backupDay)),
  })
}

/** The control plane. */
export const controller: Service = {
  name: 'controller',
  place: 'controller',
  keyFile: 'controller',
  secrets: ['signingKey', 'channelKey', 'logMacKey', 'callKey'],
  // Key files keep the name `racks`, an older word for hsm-nodes.
  knows: ({ hsmNodes, callKeyOf }) => ({ racks: hsmNodes, regionCallKey: callKeyOf('region') }),
  logFolders: ['controller'],
  hasMetricsAtEndpoint: true,
  rights: {
    receives: [subjects.memberships, subjects.reach, subjects.calls('controller'), subjects.controllerFrames(ANY, ANY)],
    sends: [subjects.controlHandshake(ANY), subjects.controlFrames(ANY)],
    manages: true,
  },
  read,
  open,
  remoteApis: ({ api }) => ({ controller: api(CONTROLLER_METHODS, 'all') }),
}
