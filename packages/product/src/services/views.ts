import {
  joinedProxies,
  type AuditHandle,
  type AwsCallReader,
  type CloudWatchReader,
  type ControllerHandle,
  type DueWorkHandle,
  type EndpointCa,
  type FileVerifier,
  type FixtureMaker,
  type HsmNodeHandle,
  type LogOwner,
  type ProxyHandle,
  type RefusalSource,
  type SettingsReader,
  type VolumeDisks,
} from '@hsmlab/operator'
import type { ProgramCallRecorder } from '@hsmlab/protocol/local'

/** The services as the operator sees and handles them. Each part contributes its own. */
export type Shown = Readonly<{
  hsmNodes: ReadonlyArray<HsmNodeHandle>
  controller: ControllerHandle
  audit: AuditHandle
  proxy: ProxyHandle
  endpointCa: EndpointCa
  fixtures: FixtureMaker
  awsCalls: AwsCallReader
  cloudwatch: CloudWatchReader
  volumes: VolumeDisks
  verifyFiles: FileVerifier
  clientSettings: ReadonlyArray<SettingsReader>
  /** Owners of logs beside the controller and the HSMs. */
  logOwners: ReadonlyArray<LogOwner>
  /** Owners of work that `hsmlab clock forward` brings about. */
  dueWork: ReadonlyArray<DueWorkHandle>
  /** Of the services that programs call. */
  recorders: ReadonlyArray<ProgramCallRecorder>
  refusals: ReadonlyArray<RefusalSource>
}>

/** What all parts together contribute. */
export const allShown = (each: ReadonlyArray<Partial<Shown>>): Shown => {
  const last = <Name extends keyof Shown>(name: Name): Shown[Name] => {
    const found = each.findLast((one) => one[name] !== undefined)?.[name]
    if (found === undefined) throw new Error(`no part in the list contributes ${name}`)
    return found
  }
  return {
    hsmNodes: each.flatMap(({ hsmNodes = [] }) => hsmNodes),
    controller: last('controller'),
    audit: last('audit'),
    proxy: joinedProxies(each.flatMap(({ proxy }) => proxy ?? [])),
    endpointCa: last('endpointCa'),
    fixtures: last('fixtures'),
    awsCalls: last('awsCalls'),
    cloudwatch: last('cloudwatch'),
    volumes: last('volumes'),
    verifyFiles: last('verifyFiles'),
    clientSettings: each.flatMap(({ clientSettings = [] }) => clientSettings),
    logOwners: each.flatMap(({ logOwners = [] }) => logOwners),
    dueWork: each.flatMap(({ dueWork = [] }) => dueWork),
    recorders: each.flatMap(({ recorders = [] }) => recorders),
    refusals: each.flatMap(({ refusals = [] }) => refusals),
  }
}
