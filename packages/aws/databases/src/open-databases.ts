import * as E from 'fp-ts/lib/Either.js'
import type { ServiceModel } from '@hsmlab/aws-front'
import { derivedKey, type Opening, type RunningService, type ServiceEnv, serviceOn } from '@hsmlab/aws-kit'
import { sealedSecrets } from '@hsmlab/event-store'
import { type DatabaseEngine, LENIENT } from '@hsmlab/ports'
import type { Fleet, KeyTimeouts } from './fleet.ts'
import { kmsCalls, type KmsEnv } from './keys/kms-calls.ts'
import { rdsKeys } from './keys/rds-keys.ts'
import { redshiftKeys } from './keys/redshift-keys.ts'
import { databasesDueTasks } from './lifecycle/due-work.ts'
import { makeRounds } from './lifecycle/rounds.ts'
import { databaseServers } from './lifecycle/servers.ts'
import { MODEL as RDS_MODEL } from './rds/model.ts'
import { RDS_RULES } from './rds/rules.ts'
import { rdsService } from './rds/service.ts'
import { MODEL as REDSHIFT_MODEL } from './redshift/model.ts'
import { REDSHIFT_RULES } from './redshift/rules.ts'
import { redshiftService } from './redshift/service.ts'
import { ignoringBlanks } from './resources/blanks.ts'
import { namedFiles } from './state/state.ts'

export type DatabasesEnv = ServiceEnv &
  KmsEnv &
  Readonly<{
    /** The engine that runs the servers. It derives the passwords of its own accounts from `secret`. */
    databaseEngine: (secret: Uint8Array) => DatabaseEngine
  }>

export const models: ReadonlyArray<ServiceModel> = [RDS_MODEL, REDSHIFT_MODEL]

/** RDS stops a database about two hours after its key becomes unusable ("Encrypting Amazon RDS resources"). */
const REAL_TIMEOUTS: KeyTimeouts = { refused: 7_200_000, silent: 7_200_000 }
/** HSMs that restart are back within a minute. */
const FAST_TIMEOUTS: KeyTimeouts = { refused: 0, silent: 60_000 }

export const open = async (env: DatabasesEnv, log: Fleet['log']): Opening<RunningService> => {
  const { engine, rootKey, now, callService, strictness = LENIENT, isRealTime = false } = env
  const databases = env.databaseEngine(derivedKey(engine, rootKey, 'hsmlab database servers'))
  const servers = databaseServers({ ...env, databases })
  const secrets = sealedSecrets(env, rootKey, 'hsmlab databases secrets')
  const keyTimeouts = isRealTime ? REAL_TIMEOUTS : FAST_TIMEOUTS
  const shared = {
    env,
    log,
    databases,
    servers,
    secrets,
    addresses: new Set<string>(),
    keyTimeouts,
    callService,
    now,
    strictness,
  }
  const rds = { ...shared, rules: RDS_RULES, keys: rdsKeys(env, kmsCalls(env, RDS_RULES)) }
  const redshift = {
    ...shared,
    rules: REDSHIFT_RULES,
    keys: redshiftKeys(env, kmsCalls(env, REDSHIFT_RULES), secrets),
  }
  const rounds = makeRounds(shared, [rds, redshift])
  return E.right({
    services: [serviceOn(rds, rdsService), serviceOn(redshift, redshiftService)].map(ignoringBlanks),
    due: databasesDueTasks(shared, [rds, redshift]),
    removeUnnamed: async () => {
      const named = namedFiles(log.state())
      await databases.removeUnnamed((id) => named.has(id))
    },
    start: rounds.start,
    ready: async () => {
      const available = [...log.state().instances.values()].filter(({ status }) => status === 'available')
      await Promise.all(available.map(servers.idle))
    },
    close: async () => {
      databases.close()
      await Promise.all([rounds.close(), servers.close()])
    },
  })
}
