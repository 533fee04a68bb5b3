import * as E from 'fp-ts/lib/Either.js'
import type { Primitives } from '@hsmlab/crypto'
import type { MetricSource } from '@hsmlab/ports'
import type {
  AuditSinkMethods,
  ControllerMethods,
  DueWorkMethods,
  Fault,
  FaultMethods,
  HealthMethods,
  LocalHandlers,
  LogMethods,
  ProxyMethods,
  RecordingMethods,
  HsmNodeMethods,
} from '@hsmlab/protocol/local'
import { auditHandlers } from './audit-handlers.ts'
import { logHandlers } from './log-handlers.ts'
import type { AuditHandle, ControllerHandle, FaultReceiver, Harm, ProxyHandle, HsmNodeHandle } from './parts.ts'

/** Handlers of a service that accepts faults. */
export const faultHandlers = ({ setFaults }: FaultReceiver): LocalHandlers<FaultMethods> => ({
  setFaults: async (state) => {
    await setFaults(state)
    return E.right({})
  },
})

const HARMS = ['tamper', 'torn-write', 'flip-bit', 'roll-back', 'lose-storage']
const isHarm = (fault: Fault): fault is Harm => HARMS.includes(fault.fault)

/** Tells whether a service is connected to the bus, and what it measures. */
export const healthHandlers = (isConnected: () => boolean, metrics: MetricSource): LocalHandlers<HealthMethods> => ({
  health: async () => E.right({ connected: isConnected() }),
  metrics: async () => E.right({ metrics: await metrics() }),
})

/** Handlers of an hsm-node in its own process. */
export const hsmNodeHandlers = (
  hsmNode: HsmNodeHandle,
  engine: Pick<Primitives, 'sha256'>,
): Omit<LocalHandlers<HsmNodeMethods>, keyof HealthMethods> => ({
  ...logHandlers(hsmNode, engine),
  ...hsmNode.stored,
  ...faultHandlers(hsmNode),
  describe: async () => E.right({ hsms: await hsmNode.describe() }),
  keyHandles: async ({ hsmId }) => E.right({ handles: await hsmNode.keyHandles(hsmId) }),
  quorumTokens: async ({ hsmId }) => E.right({ tokens: await hsmNode.quorumTokens(hsmId) }),
  loginState: async ({ hsmId, ...login }) => {
    const state = await hsmNode.loginState(hsmId, login)
    return E.right(state === undefined ? {} : { state })
  },
  crashHsm: async ({ hsmId }) => E.right({ known: await hsmNode.crashHsm(hsmId) }),
  restartHsm: async ({ hsmId }) => E.right({ known: await hsmNode.restartHsm(hsmId) }),
  crash: async () => {
    await hsmNode.crash()
    return E.right({})
  },
  restart: async () => {
    await hsmNode.restart()
    return E.right({})
  },
  harmHsm: async ({ fault }) => {
    if (!isHarm(fault)) return E.left({ code: 'NotPossibleHere', message: `${fault.fault} does not damage an HSM.` })
    return E.map(() => ({}))(await hsmNode.harmHsm(fault))
  },
})

/** Handlers of a controller in its own process. */
export const controllerHandlers = (
  controller: ControllerHandle & FaultReceiver,
  engine: Pick<Primitives, 'sha256'>,
): Omit<LocalHandlers<ControllerMethods>, keyof HealthMethods | keyof DueWorkMethods> => ({
  ...logHandlers(controller, engine),
  ...faultHandlers(controller),
  clusters: async () => E.right(await controller.clusters()),
  customerCa: ({ clusterId }) => controller.customerCa(clusterId),
  loseFeed: async () => E.map(() => ({}))(await controller.loseFeed()),
})

/** Handlers of a client proxy in its own process. */
export const proxyHandlers = (
  proxy: ProxyHandle & FaultReceiver,
): Omit<
  LocalHandlers<ProxyMethods>,
  keyof HealthMethods | keyof RecordingMethods | keyof LogMethods | 'refusals' | 'clientSettings'
> => ({
  ...faultHandlers(proxy),
  traffic: async () => E.right(await proxy.traffic()),
  logProblems: async () => E.right({ problems: await proxy.logProblems() }),
  calls: () => proxy.calls(),
  lose: ({ what }) => proxy.lose(what),
})

/** Handlers of an audit sink in its own process. */
export const auditSinkHandlers = (
  audit: AuditHandle & FaultReceiver,
): Omit<LocalHandlers<AuditSinkMethods>, keyof HealthMethods> => ({
  ...auditHandlers(audit),
  ...faultHandlers(audit),
})
