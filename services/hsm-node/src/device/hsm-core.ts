import type { mutex } from '@hsmlab/base'
import type { ClusterMode } from '@hsmlab/crypto'
import type { HandleAllocator } from '../keys/handle-allocator.ts'
import type { HsmEnv } from './hsm-env.ts'
import type { HsmLog } from '../log/hsm-log.ts'
import type { MaskingKey } from '../keys/masking-key.ts'
import type { OpenKeys } from '../keys/open-keys.ts'
import type { Sealer } from '../keys/sealer.ts'
import type { AtWork } from '../channel/request-times.ts'
import type { ChannelServer } from '../channel/channel-server.ts'
import type { SessionTable } from '../channel/session-table.ts'

/** The components of a running HSM that its operations use. */
export type HsmCore = HsmEnv &
  Readonly<{
    log: HsmLog
    sessions: SessionTable
    sealer: Sealer
    handles: HandleAllocator
    openKeys: OpenKeys
    /** `undefined` until the HSM has content, and after zeroization. */
    maskingKey: () => MaskingKey | undefined
    mode: () => ClusterMode
    atWork: AtWork
    /** Lets logins finish in the order of their arrival. */
    inLoginOrder: ReturnType<typeof mutex>
    certificateOf: ChannelServer['certificateOf']
    closeChannels: ChannelServer['closeChannels']
  }>
