/** An HSM and its zone. An hsm-node is allowed the subjects of its own zone only. */
export type HsmPlace = Readonly<{ hsmId: string; availabilityZone: string }>

/** The first hex digits of each `proxyId` of KMS, so that faults can tell its links from those of a client proxy. */
export const KMS_PROXY_ID_PREFIX = '6b6d732d'

const ofHsm =
  (what: string) =>
  ({ hsmId, availabilityZone }: HsmPlace): string =>
    `hsm.${availabilityZone}.${hsmId}.${what}`

/**
 * The subjects of the bus. `proxyId` and `controllerId` are 32 hex digits; all other names are ids of CloudHSM.
 * Subjects of HSMs and hsm-nodes contain the zone. So a broker can allow each service exactly its own subjects, also
 * for later HSMs.
 */
export const subjects = {
  /** Requests: any bytes → `HsmHello` as canonical JSON. */
  hello: ofHsm('hello'),
  /** The same request by the address from `configure-pkcs11 -a`. The third octet belongs to the zone's subnet. */
  helloAt: (eniIp: string): string => `eni.${eniIp}.hello`,
  /** Requests: proxy id and Noise message 1 → channel number and Noise message 2. */
  handshake: ofHsm('handshake'),
  /** Datagrams: frames from proxies to the HSM. */
  hsmFrames: ofHsm('frames'),
  /** Datagrams: frames from HSMs of one zone to one proxy. */
  proxyFrames: (proxyId: string, availabilityZone: string): string => `proxy.${availabilityZone}.${proxyId}.frames`,
  /** Requests between HSMs: anti-entropy. */
  peer: ofHsm('peer'),
  /** Requests between HSMs: a leaving HSM asks the others to copy its keys. */
  handOver: ofHsm('handover'),
  /** Requests and datagrams of the control channel, controller to hsm-node. `rack` is an older word for hsm-node. */
  controlHandshake: (availabilityZone: string): string => `rack.${availabilityZone}.handshake`,
  controlFrames: (availabilityZone: string): string => `rack.${availabilityZone}.frames`,
  controllerFrames: (controllerId: string, availabilityZone: string): string =>
    `controller.${availabilityZone}.${controllerId}.frames`,
  /** Requests: sealed calls of the region to another service (`@hsmlab/control-channel`). */
  calls: (service: string): string => `service.${service}.calls`,
  /** Requests: any bytes, or a `MembershipsRequest` → the clusters' signed memberships, for clients without an address. */
  memberships: 'controller.memberships',
  /** Requests: `ReachQuestion` → `ReachAnswer` (`@hsmlab/reachability`), the HSMs that a client can reach. */
  reach: 'controller.reach',
  /** Requests: `encodeLogRequest` → `LogRun`, the records of an HSM from a position on. */
  logRecords: ofHsm('log'),
  /** Requests: any bytes → the HSM's `SignedAuditHead` as canonical JSON. */
  auditHead: ofHsm('audit'),
  /** Feed: the published log of one HSM, as `LogRun`s. */
  log: (clusterId: string, { hsmId, availabilityZone }: HsmPlace): string =>
    `log.${availabilityZone}.${clusterId}.${hsmId}`,
} as const
