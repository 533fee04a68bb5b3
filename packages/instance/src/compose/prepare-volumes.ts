import { existsSync } from 'node:fs'
import { mkdir, symlink } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { nkeyOf } from '@hsmlab/adapter-nats'
import { opensslEngine, systemClock, systemRandom } from '@hsmlab/adapter-node'
import { fingerprintOf } from '@hsmlab/adapter-node/link'
import {
  composeProjectFile,
  type Environment,
  isSystemError,
  ownComposeProject,
  writeCertificate,
  writeSecretFile,
} from '@hsmlab/adapter-node/local'
import { composeCommand } from '@hsmlab/base'
import { rightsOf } from '../bus-rights.ts'
import { chooseZones, type DataOrigin } from '../data-folder/choose-zones.ts'
import { dataFolderProblem } from '../data-folder/data-folder-problem.ts'
import { clearUnfinished, homeRegionOf, type Instance, lendKeys, openInstance } from '../data-folder/instance-folder.ts'
import { hasOwnFiles } from '../data-folder/own-files.ts'
import { credentialsOf, servicePaths, writeCredentials } from '../link/credentials.ts'
import { readLogsToMake, writeLogsToMake } from '../link/logs-to-make.ts'
import { homeSecret, readRoster, type Roster, writeRoster } from '../link/roster.ts'
import type { Variables } from '../processes/service-variables.ts'
import { customerCa } from '../ready-made/make-ready-made.ts'
import { clientProxy } from '../services/client-proxy.ts'
import { derivedOwnKey, ownKeyVariable } from '../services/open-iam.ts'
import { type Service, titleOf } from '../services/service.ts'
import type { StartFailure } from '../start-failure.ts'
import { readStrictMode } from '../strict-mode.ts'
import type { ClientSwitches } from '../switches/client-switches.ts'
import { readSwitches } from '../switches/read-switches.ts'
import { writeSwitches } from '../switches/write-switches.ts'
import { acceptVolume, checkVolume } from './check-volumes.ts'
import { COMPOSE_ZONES, composeNameOf } from '../services/compose-zone.ts'
import { natsSettings, nkeySeedOf, OPERATOR_AT, OWN_SOCKETS } from './containers.ts'
import { certifyNatsServer, natsCa } from './nats-certificates.ts'
import { natsConfiguration, natsNearName, natsServerName, type NatsUser } from './nats-configuration.ts'
import { shareSwitches } from './share-switches.ts'
import { forgetFixtures, readUserSetUp } from './user-set-up.ts'

/** The volumes of a composition, as mounted in the container that prepares them. */
export type Volumes = Readonly<{
  /** The operator's volume. Every other container mounts its own volume at this path too. */
  root: string
  /** The folder with `services/TITLE`, `nats/ZONE` and `programs`. */
  others: string
  /** Whether all services share one host folder as their volume. */
  isOneFolder: boolean
  /** Skips the ready-made cluster. */
  empty: boolean
  /** The value of `HSMLAB_REGION`. */
  region?: string | undefined
  /** The variables that name the user's fixtures, IAM file and switches. */
  environment?: Environment
}>

const removeAll = (): string => composeCommand(ownComposeProject(), 'down --volumes')
const emptyFix = (): string => `Restore it, or remove all data with: ${removeAll()}`

/** Opens the operator's volume. Its keys are generated at the first start. */
export const openOperatorVolume = async (
  root: string,
  zones?: Instance['zones'],
): Promise<E.Either<StartFailure, Instance>> => {
  const engine = opensslEngine()
  const opened = await openInstance(root, engine, systemRandom, zones)
  await engine.close()
  return opened
}

/** Opens the operator's volume after `prepareVolumes`. An emptied volume must not get new keys. */
export const openPreparedVolume = async (root: string): Promise<E.Either<StartFailure, Instance>> =>
  hasOwnFiles(root, 'keys')
    ? openOperatorVolume(root)
    : E.left({ _tag: 'ServiceFailed', message: `The operator's volume with the keys is empty. ${emptyFix()}` })

/** In a host folder the sockets get their usual paths, so that programs on the host find them. */
const placeSockets = async ({ root, isOneFolder }: Volumes, service: Service): Promise<Variables> => {
  const folder = isOneFolder ? servicePaths(root, service).folder : OWN_SOCKETS
  const sockets = Object.entries(service.sockets ?? {})
  const variables = Object.fromEntries(sockets.map(([variable, name]) => [variable, join(folder, name)]))
  if (!isOneFolder) return variables
  for (const [, name] of sockets) {
    await symlink(join(servicePaths('', service).folder, name), join(root, name)).catch((cause: unknown) => {
      if (!isSystemError(cause) || cause.code !== 'EEXIST') throw cause
    })
  }
  return { ...variables, HSMLAB_HOST_SOCKET: join(folder, 'door.sock') }
}

const volumeOf = ({ others }: Pick<Volumes, 'others'>, { region }: Instance, service: Service): string =>
  join(others, 'services', composeNameOf(region, service))

const handOut = async (volumes: Volumes, instance: Instance, roster: Roster): Promise<void> => {
  const { root, others } = volumes
  const ca = await natsCa(root)
  const operator = { ...OPERATOR_AT, fingerprint: fingerprintOf(roster.certificate) }
  const users: NatsUser[] = []
  for (const service of instance.services) {
    const [title, volume, nkeySeed] = [
      titleOf(service),
      volumeOf(volumes, instance, service),
      await nkeySeedOf(root, service),
    ]
    users.push({ rights: rightsOf(service), publicKey: nkeyOf(nkeySeed) })
    const { nats, variables } = natsSettings(instance.region, service, { ca: ca.certificate, nkeySeed })
    const given = {
      title,
      secret: homeSecret(roster, title),
      operator,
      nats,
      ...(!volumes.isOneFolder && { hasOwnVolume: true }),
    }
    const ownKey = service.hasEndpoint === true && ownKeyVariable(derivedOwnKey(instance))
    const all = { ...variables, ...ownKey, ...(await placeSockets(volumes, service)) }
    await writeCredentials(volume, service, credentialsOf(instance, service, { ...given, variables: all }))
    const logs = instance.logsToMake.flatMap((log) => (log.service === service ? [log.folder] : []))
    // `acceptLoss` may have listed logs too.
    const listed = volumes.isOneFolder ? [] : await readLogsToMake(volume, service)
    await writeLogsToMake(volume, service, [...new Set([...logs, ...listed])])
  }
  for (const zone of COMPOSE_ZONES) {
    const folder = join(others, 'nats', zone)
    await mkdir(folder, { recursive: true })
    await certifyNatsServer(ca, folder, [natsServerName(zone), natsNearName(zone), 'localhost'])
    await writeSecretFile(join(folder, 'nats.conf'), natsConfiguration(zone, COMPOSE_ZONES, users))
  }
  // A folder that has clusters and no CA was started empty, and gets none now.
  const hasCa = existsSync(join(root, 'customerCA.crt')) || (!volumes.empty && instance.logsToMake.length > 0)
  if (hasCa && existsSync(join(others, 'programs'))) {
    const { certificate } = await customerCa(root, systemClock.wallMicros())
    await writeCertificate(join(others, 'programs', 'customerCA.crt'), certificate)
  }
}

/** The client proxy's data folder keeps the switches, as that of `hsmlab up` does. */
const applySwitches = async (
  volumes: Volumes,
  instance: Instance,
  switches: ClientSwitches,
): Promise<E.Either<StartFailure, void>> => {
  const folder = volumeOf(volumes, instance, clientProxy)
  const written = await writeSwitches(folder, switches)
  if (E.isLeft(written)) return written
  const shared = await shareSwitches(folder, join(volumes.others, 'programs'))
  return E.isLeft(shared) ? E.left({ _tag: 'SwitchesFailed', why: shared.left }) : shared
}

const originOf = ({ isOneFolder }: Volumes): DataOrigin => ({
  name: 'The Compose project',
  fix: `${isOneFolder ? 'name another folder in HSMLAB_COMPOSE_DATA, and remove the volumes' : 'remove all data'} with: ${removeAll()}`,
})

/**
 * Runs before each start of a composition. It generates the keys once, and distributes credentials to the services, certificates and users
 * to the NATS servers, and the customer's CA certificate to programs.
 */
export const prepareVolumes = async (volumes: Volumes): Promise<E.Either<StartFailure, void>> => {
  const problem = await dataFolderProblem(volumes.root)
  if (problem !== undefined) return E.left({ _tag: 'ServiceFailed', message: problem.message })
  const zones = await chooseZones(volumes.root, { variable: volumes.region }, originOf(volumes))
  if (E.isLeft(zones)) return E.left({ _tag: 'ServiceFailed', message: zones.left.message })
  const { environment = {} } = volumes
  // A mistake must fail this container, because the others would be restarted again and again.
  const setUp = await readUserSetUp(environment, homeRegionOf(zones.right))
  if (E.isLeft(setUp)) return E.left({ _tag: 'ServiceFailed', message: setUp.left })
  const switches = readSwitches(environment['HSMLAB_SWITCHES'] ?? '')
  if (E.isLeft(switches)) return E.left({ _tag: 'ServiceFailed', message: `HSMLAB_SWITCHES: ${switches.left}` })
  const strictMode = readStrictMode(environment)
  if (E.isLeft(strictMode)) return E.left({ _tag: 'ServiceFailed', message: strictMode.left })
  const opened = await openOperatorVolume(volumes.root, zones.right)
  if (E.isLeft(opened)) return opened
  const instance = opened.right
  const isServed = (service: Service): boolean =>
    existsSync(servicePaths(volumeOf(volumes, instance, service), service).credentials)
  const orphan = instance.isNew ? instance.services.find(isServed) : undefined
  if (orphan !== undefined) {
    const message = `The operator's volume with the keys is empty, and that of ${titleOf(orphan)} is not. ${emptyFix()}`
    return E.left({ _tag: 'ServiceFailed', message })
  }
  try {
    await mkdir(dirname(composeProjectFile(volumes.root)), { recursive: true })
    await writeSecretFile(composeProjectFile(volumes.root), ownComposeProject() ?? '')
    await clearUnfinished(instance)
    await lendKeys(instance)
    const roster = await readRoster(instance.paths)
    if (E.isLeft(roster)) return roster
    await writeRoster(instance.paths, roster.right, volumes.isOneFolder ? [] : instance.services.map(titleOf))
    for (const service of volumes.isOneFolder ? [] : instance.services) {
      const checked = await checkVolume(instance, service, volumeOf(volumes, instance, service))
      if (E.isLeft(checked)) return checked
    }
    await handOut(volumes, instance, roster.right)
    await forgetFixtures(volumes.root)
    return await applySwitches(volumes, instance, switches.right)
  } catch (cause) {
    return E.left({ _tag: 'FolderUnavailable', path: volumes.root, cause })
  }
}

/** Implements `accept-loss NAME` for the volume of this name. Right: the message for the user. */
export const acceptLoss = async (
  volumes: Pick<Volumes, 'root' | 'others'>,
  name: string,
): Promise<E.Either<StartFailure, string>> => {
  const opened = await openPreparedVolume(volumes.root)
  if (E.isLeft(opened)) return opened
  const instance = opened.right
  const names = instance.services.map((each) => composeNameOf(instance.region, each))
  const service = instance.services[names.indexOf(name)]
  if (service === undefined)
    return E.left({ _tag: 'ServiceFailed', message: `accept-loss takes one of these volumes: ${names.join(', ')}.` })
  const path = volumeOf(volumes, instance, service)
  try {
    return await acceptVolume(instance, service, path)
  } catch (cause) {
    return E.left({ _tag: 'FolderUnavailable', path, cause })
  }
}
