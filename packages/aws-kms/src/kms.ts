import type { Outcome, ServiceEvent } from '@hsmlab/aws-front'
import { type Decided as DecidedOn, decisions, type ServiceLog } from '@hsmlab/aws-kit'
import type { AccountRegion } from '@hsmlab/domain/cluster'
import type { CauseOf } from '@hsmlab/event-sourcing'
import type { HasClock, HasCryptoEngine, HasLogger, HasRandom } from '@hsmlab/ports'
import type { Materials } from './material/materials.ts'
import type { Vault } from './material/vault.ts'
import type { KmsEvent } from './state/events.ts'
import type { KmsState } from './state/state.ts'
import type { KeyStores } from './stores/key-stores.ts'
import type { LastUses } from './use/last-uses.ts'

export type KmsPorts = HasClock & HasRandom & HasLogger & HasCryptoEngine

/** What the operations of KMS work with. */
export type Kms = Readonly<{
  env: KmsPorts
  log: ServiceLog<KmsState, KmsEvent>
  vault: Vault
  materials: Materials
  stores: KeyStores
  uses: LastUses
  /** The Region's time in microseconds. */
  now: () => number
  /** How long a new grant needs its token. */
  grantDelayMicros: number
  /** A new replica is `Creating` for a while, and grant tokens must be real, as on AWS. */
  strict: boolean
  /** Runs a change that KMS makes by itself, and puts it on record if it answers true. */
  recordEvent: (event: ServiceEvent, change: (cause?: CauseOf) => Promise<boolean>) => Promise<unknown>
  /** Makes the key of an alias that gets one at its first use. Right: also for aliases that do not. */
  makeAtFirstUse: (accountRegion: AccountRegion, aliasName: string) => Promise<Outcome<void>>
}>

export type Decided<Reply> = DecidedOn<KmsEvent, Reply>

export const { change, decided, settled } = decisions<KmsState, KmsEvent>()
