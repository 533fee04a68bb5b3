import * as E from 'fp-ts/lib/Either.js'
import type { Directory, Iam as IamFile, ServiceModel, Sessions } from '@hsmlab/aws-front'
import { type Opening, type RunningService, type ServiceEnv, serviceOn } from '@hsmlab/aws-kit'
import { sealedSecrets } from '@hsmlab/event-store'
import { type Catalog, catalogsWith } from './catalog.ts'
import { directoryOf } from './directory.ts'
import { warnOfInvalidPolicies } from './documents.ts'
import { awsEntities, fileEntities } from './given-entities.ts'
import { MODEL } from './model.ts'
import type { Iam } from './row.ts'
import { iamService } from './service.ts'
import { staleRoles } from './stale-roles.ts'
import { type Entity, scopeKeyOf } from './state/state.ts'

export type IamEnv = ServiceEnv &
  Readonly<{
    /** The file given with `--iam`. */
    iamFile?: IamFile | undefined
    uniqueId: Sessions['uniqueId']
  }>

export type RunningIam = RunningService & Readonly<{ directory: Directory }>

export const models: ReadonlyArray<ServiceModel> = [MODEL]

const warnOfHidden = ({ logger }: IamEnv, log: Iam['log'], ofFile: ReadonlyArray<Entity>): void => {
  for (const { account, kind, name } of ofFile) {
    if (log.state().entities.get(scopeKeyOf({ account, kind }))?.has(name.toLowerCase()) !== true) continue
    logger.log('warn', 'the IAM file hides a user or role that the API created, with its keys', { account, kind, name })
  }
}

export const open = async (env: IamEnv, log: Iam['log']): Opening<RunningIam> => {
  const { iamFile, uniqueId } = env
  const ofFile = iamFile === undefined ? [] : fileEntities(iamFile, uniqueId)
  warnOfHidden(env, log, ofFile)
  const stored = [...log.state().entities.values()].flatMap((scope) => [...scope.values()])
  for (const entity of [...ofFile, ...stored]) warnOfInvalidPolicies(env.logger, entity)
  const catalogOf = catalogsWith(ofFile, () => awsEntities(uniqueId))
  const { state, changes } = staleRoles(log)
  const iam: Iam = {
    env,
    log: { ...log, state },
    catalogOf,
    secrets: sealedSecrets(env, env.rootKey, 'hsmlab iam sealing'),
  }
  const catalogNow = (): Catalog => catalogOf(state())
  return E.right({
    services: [{ ...serviceOn(iam, iamService), staleChanges: changes }],
    directory: directoryOf(catalogNow, iam.secrets),
  })
}
