import * as E from 'fp-ts/lib/Either.js'
import { type Outcome, type Service, type ServiceModel, strictRateLimit } from '@hsmlab/aws-front'
import { type Opening, type RunningService, type ServiceEnv, serviceOn } from '@hsmlab/aws-kit'
import { MODEL } from '@hsmlab/aws-kit/kms-model'
import type { AccountRegion } from '@hsmlab/domain/cluster'
import { LENIENT, type QuotaMeter } from '@hsmlab/ports'
import { warnOfStoredPolicies } from './access/check-policy.ts'
import { isManagedAlias } from './aliases/aws-aliases.ts'
import { makeManagedKey } from './aliases/managed-keys.ts'
import { makeReadyMadeKey, READY_MADE_ALIAS } from './aliases/ready-made-key.ts'
import { kmsDueTasks } from './due/due-work.ts'
import { type GivenKey, makeGivenKey } from './keys/make-given-key.ts'
import { change, decided, type Kms } from './kms.ts'
import { materialsIn } from './material/materials.ts'
import { openVault } from './material/vault.ts'
import { withRequestQuotas, withStoreQuota } from './request-quotas.ts'
import { kmsService } from './service.ts'
import { staleChanges } from './stale-changes.ts'
import { keyStores } from './stores/key-stores.ts'
import { withHsmNotes } from './stores/with-hsm-notes.ts'
import type { ReadyMadeEnv } from './stores/ready-made-store.ts'
import { lastUses } from './use/last-uses.ts'
import { withQuotaMeter } from './with-quota-meter.ts'

export type KmsEnv = ServiceEnv &
  ReadyMadeEnv &
  Partial<Pick<Kms, 'recordEvent'>> &
  Readonly<{ quotaMeter?: QuotaMeter }>

export type RunningKms = RunningService &
  Readonly<{
    /** Creates a key with a given id, for test fixtures. */
    makeKey: (key: GivenKey) => Promise<Outcome<void>>
  }>

export const models: ReadonlyArray<ServiceModel> = [MODEL]

/** AWS documents "usually less than five minutes" ("Grants in AWS KMS"). The short delay is enough to expose a missing token. */
const GRANT_DELAY_MICROS = { fast: 5_000_000, real: 300_000_000 }
export const open = async (env: KmsEnv, log: Kms['log']): Opening<RunningKms> => {
  const { clock, random, logger, engine, rootKey, now, strictness = LENIENT, isRealTime = false } = env
  const ports = { clock, random, logger, engine }
  const vault = openVault(ports, rootKey)
  const making = new Map<string, Promise<Outcome<void>>>()

  /** Concurrent calls for the same alias share one key creation. */
  const together = (name: string, make: () => Promise<Outcome<void>>): Promise<Outcome<void>> =>
    making.getOrInsertComputed(name, () => make().finally(() => making.delete(name)))
  const makeAtFirstUse = async (accountRegion: AccountRegion, name: string): Promise<Outcome<void>> => {
    const place = `${accountRegion.account} ${accountRegion.region} ${name}`
    if (isManagedAlias(name)) return together(place, () => makeManagedKey(kms, accountRegion, name))
    return name === READY_MADE_ALIAS
      ? together(place, () => makeReadyMadeKey(kms, env, accountRegion))
      : E.right(undefined)
  }

  const stores = keyStores(env, () => kms)
  const kms: Kms = {
    env: ports,
    log,
    vault,
    materials: materialsIn(ports, vault),
    stores: withStoreQuota(stores, strictRateLimit(clock, strictness, 'key-store-rate')),
    grantDelayMicros: GRANT_DELAY_MICROS[isRealTime ? 'real' : 'fast'],
    strictness,
    uses: lastUses(ports, (event) => change({ log }, () => decided([event], undefined))),
    now,
    recordEvent: env.recordEvent ?? ((_, run) => run()),
    makeAtFirstUse,
  }
  warnOfStoredPolicies(kms)
  const serviceOf = (context: Kms): Service =>
    withHsmNotes(context, (noting) => serviceOn(noting, (caused) => kmsService(caused, env)))
  const service = { ...serviceOf(kms), staleChanges: staleChanges(kms, serviceOf) }
  const limited = withRequestQuotas(service, strictRateLimit(clock, strictness, 'kms-request-rate'))
  return E.right({
    services: [withQuotaMeter(kms, limited, env.quotaMeter)],
    due: kmsDueTasks(kms),
    makeKey: (key) => makeGivenKey(kms, env, key),
    start: kms.stores.resume,
    close: async () => {
      await kms.uses.flush()
      await kms.stores.close()
    },
  })
}
