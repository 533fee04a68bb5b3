import type { Outcome, ServiceEvent } from '@hsmlab/aws-front'
import { type DecisionResult as DecidedOn, decisions, type ServiceLog } from '@hsmlab/aws-kit'
import type { AccountRegion } from '@hsmlab/domain/cluster'
import type { CauseOf } from '@hsmlab/event-sourcing'
import type { HasClock, HasCryptoEngine, HasLogger, HasRandom, Strictness } from '@hsmlab/ports'
import type { Materials } from './material/materials.ts'
import type { Vault } from './material/vault.ts'
import type { KmsEvent } from './state/events.ts'
import type { KmsState } from './state/state.ts'
import type { KeyStores } from './stores/key-stores.ts'
import type { LastUses } from './use/last-uses.ts'

export type KmsPorts = HasClock & HasRandom & HasLogger & HasCryptoEngine

/** The dependencies of the KMS operations. */
export type Kms = Readonly<{
  env: KmsPorts
  log: ServiceLog<KmsState, KmsEvent>
  vault: Vault
  materials: Materials
  stores: KeyStores
  uses: LastUses
  /** The Region's time in microseconds. */
  now: () => number
  /** How long a new grant needs its token in strict mode. */
  grantDelayMicros: number
  strictness: Strictness
  /** Runs a change that KMS itself initiates, and records it in CloudTrail if `change` returns true. */
  recordEvent: (event: ServiceEvent, change: (cause?: CauseOf) => Promise<boolean>) => Promise<unknown>
  /** Creates the key of an alias whose key is created on first use. For other aliases it succeeds without a change. */
  makeAtFirstUse: (accountRegion: AccountRegion, aliasName: string) => Promise<Outcome<void>>
}>

export type KmsDecision<Reply> = DecidedOn<KmsEvent, Reply>

export const { change, decided, settled } = decisions<KmsState, KmsEvent>()
