import type { ClusterClient } from '@hsmlab/client'
import type { ClusterMode, CryptoEngine } from '@hsmlab/crypto'
import type { KeyHandle } from '@hsmlab/domain'
import { type CkrName, refuse } from '@hsmlab/pkcs11'
import type { HsmInfo } from '@hsmlab/protocol'
import { openSoftApplication } from './soft-application.ts'
import type { SoftKey } from './soft-key.ts'
import type { SoftState } from './soft-state.ts'

export type SoftClusterOptions = Readonly<{
  engine: CryptoEngine
  randomBytes: (count: number) => Uint8Array
  /** Crypto users and their passwords. */
  users: Readonly<Record<string, string>>
  mode: ClusterMode
  clusterId?: string | undefined
}>

/** A token without HSMs, with controls for tests. */
export type SoftCluster = ClusterClient &
  Readonly<{
    keys: ReadonlyMap<KeyHandle, SoftKey>
    /** The number of calls, by name. */
    calls: ReadonlyMap<string, number>
    /** Makes every application call fail with `code`, until it is reset to `undefined`. */
    failWith: (code: CkrName | undefined) => void
  }>

const FIRST_HANDLE = 0x0100_0000

const hsmInfo = (mode: ClusterMode): HsmInfo =>
  ({
    hsmId: 'hsm-softtoken22',
    vendor: 'Marvell Semiconductors, Inc.',
    model: 'NITROX-III CNN3',
    serialNumber: '5.3G1941-ICM0005',
    hardwareVersionMajor: '5',
    hardwareVersionMinor: '3',
    firmwareVersionMajor: '2',
    firmwareVersionMinor: '6',
    firmwareBuildNumber: '16',
    firmwareId: 'CNN35XX-NFBE-FW-2.06-16',
    fipsState: `${mode === 'FIPS' ? '2 [FIPS' : '0 [non-FIPS'} mode with single factor authentication]`,
  }) as HsmInfo

/** An in-memory cluster with users, keys and sessions, but without HSMs, bus or log. Tests and benchmarks of the PKCS#11 server use it. */
export const softCluster = ({ engine, randomBytes, users, mode, clusterId }: SoftClusterOptions): SoftCluster => {
  const state: SoftState = {
    engine,
    mode,
    randomBytes,
    keys: new Map(),
    certificates: new Map(),
    calls: new Map(),
    nextHandle: FIRST_HANDLE,
    failing: undefined,
  }
  return {
    clusterId: () => clusterId,
    connections: () => [],
    applications: () => [],
    openApplication: () => openSoftApplication({ state, users, hsmInfo: hsmInfo(mode) }),
    greetHsms: async () => [],
    certifyListener: async () => refuse('CKR_FUNCTION_NOT_SUPPORTED', 'There is no HSM.'),
    close: async () => undefined,
    keys: state.keys,
    calls: state.calls,
    failWith: (code) => {
      state.failing = code && refuse(code, 'The test asked for this failure.')
    },
  }
}
