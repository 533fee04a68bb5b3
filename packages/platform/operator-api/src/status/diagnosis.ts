import * as t from 'io-ts'
import { struct } from '@hsmlab/base'
import { HsmIdCodec } from '@hsmlab/domain'
import { NatsConnection } from './observation.ts'
import { OpenFiles } from './open-files.ts'
import { DiskUsage } from './warnings.ts'

/** The state of a service, a NATS server or an HSM. Each value is the meaning that the manual shows. */
export const ComponentState = t.keyof({
  ok: 'No observation shows a problem.',
  down: 'The service has closed its link to the operator, as a process does when it exits. Or the HSM node reports that the HSM or the zone is off.',
  paused: 'The service reports that "hsmlab chaos" holds its work.',
  silent:
    'Printed as "no answer". A paused process, an overloaded one, a lost host and a stopped NATS server look alike.',
  'cut-off': 'The component runs, but cannot reach others that reach each other.',
  impaired:
    'The component runs, but lacks some connections or networks, or cannot write a log. A NATS server cannot keep the event feed, or may be losing packets.',
  waiting:
    'The component waits for another one, such as NATS. It is not the cause, but a fault of its own may be hidden.',
  unknown: 'No observer can see the component.',
})
export type ComponentState = t.TypeOf<typeof ComponentState>

/**
 * `components` are the names of the services, NATS servers, HSMs, clusters or key stores at fault. `summary` has a few words, and `text` whole sentences.
 * `mayBeTransient`: the beginning or the end of a restart or a pause looks the same for a moment. `faultId`: the injected fault
 * that explains the cause.
 */
export const OutageCause = struct(
  { components: t.readonlyArray(t.string), summary: t.string, text: t.string },
  { fix: t.string, faultId: t.string, mayBeTransient: t.literal(true) },
)
export type OutageCause = t.TypeOf<typeof OutageCause>

/** The kinds of calls whose fate a diagnosis states, with their titles. */
export const CAPABILITY_TITLES = {
  useHsmKeys: 'Use keys through the client proxy',
  createHsmKeys: 'Create keys through the client proxy',
  useStoreKeys: 'Use KMS keys of a key store',
  createStoreKeys: 'Create KMS keys in a key store',
  useStandardKeys: 'Use and create standard KMS keys',
  manageClusters: 'Call CloudHSM, EC2 and RAM',
} as const

/** `verdict` says whether the components that such a call needs can be reached, and is `no` if every such call fails. `limit` has the details. */
export const Capability = struct(
  { name: t.keyof(CAPABILITY_TITLES), verdict: t.keyof({ yes: null, partly: null, no: null, unknown: null }) },
  { limit: t.string },
)
export type Capability = t.TypeOf<typeof Capability>

/** `sinceMicros`: when the operator first observed this state, on the machine's clock. */
const COMPONENT = { name: t.string, state: ComponentState, sinceMicros: t.number }

/** The conclusions from the observations of all services. */
export const Diagnosis = struct(
  {
    causes: t.readonlyArray(OutageCause),
    /** Calls that need a cluster are left out while there is no active one. */
    capabilities: t.readonlyArray(Capability),
    /** `nats` is missing in one process, and for a service that does not answer. Only a service with its own folder reports a `disk`. */
    services: t.readonlyArray(
      struct(COMPONENT, {
        nats: t.readonlyArray(NatsConnection),
        disk: DiskUsage,
        openFiles: OpenFiles,
        removedLogs: t.readonlyArray(t.string),
      }),
    ),
    /** The lists have the services that do and do not get an answer from the server. */
    natsServers: t.readonlyArray(
      t.strict({ ...COMPONENT, reachedBy: t.readonlyArray(t.string), missedBy: t.readonlyArray(t.string) }),
    ),
    hsms: t.readonlyArray(t.strict({ hsmId: HsmIdCodec, state: ComponentState })),
  },
  {
    /**
     * The records that the audit sink has not read yet. Missing if that is unknown. `isEstimate`: the audit sink or an HSM does not
     * answer, so its last known position was used.
     */
    auditLag: t.strict({ records: t.number, isEstimate: t.boolean }),
  },
)
export type Diagnosis = t.TypeOf<typeof Diagnosis>

/** The states as people read them. */
export const STATE_LABELS: Readonly<Record<ComponentState, string>> = {
  ok: 'ok',
  down: 'down',
  paused: 'paused',
  silent: 'no answer',
  'cut-off': 'cut off',
  impaired: 'impaired',
  waiting: 'waiting',
  unknown: 'unknown',
}

/** A diagnosis does not cover passwords, policies or quotas. So it says "not affected", and not "works". */
export const VERDICT_LABELS: Readonly<Record<Capability['verdict'], string>> = {
  yes: 'not affected',
  partly: 'limited',
  no: 'fails',
  unknown: 'unknown',
}

/** Whether a component in this state is a cause of an outage. */
export const isAtFault = (state: ComponentState): boolean =>
  state !== 'ok' && state !== 'waiting' && state !== 'unknown'

/** Whether an HSM answers the services that use it. A paused or cut-off HSM may still give its `digest` to the operator. */
export const isAnswering = (
  { hsmId, digest }: Readonly<{ hsmId: string; digest?: string }>,
  diagnosis: Pick<Diagnosis, 'hsms'> | undefined,
): boolean => {
  const { state = 'ok' } = diagnosis?.hsms.find((each) => each.hsmId === hsmId) ?? {}
  return state === 'impaired' || (state === 'ok' && digest !== undefined)
}

/** The `stateMessage` of an HSM with `isOutOfReach`. Released clients compare it. */
export const OUT_OF_CONTROLLERS_REACH = 'The controller cannot reach the HSM.'
