import type { Remediation } from '@hsmlab/inspect/replay'
import { AS_ADMIN, AWS, createCluster, enterProduct, type Exercise, preparation, type Step } from '@hsmlab/learn'
import { type Fault, FAULTS, faultArguments } from '@hsmlab/protocol/local'
import { shellWord } from '@hsmlab/user-files'
import { exactly } from './time-text.ts'

/**
 * Every command that the console shows. `test/console/commands.int.test.ts` runs each export of this file, and checks that no other
 * file has a command.
 */
export type ShownCommand = string & Readonly<{ isShownCommand: true }>

const shown = (text: string): ShownCommand => text as ShownCommand

const timeOption = (name: string, micros: number | undefined): string =>
  micros === undefined ? '' : ` --${name} ${exactly(micros)}`

export const UP = 'hsmlab up' as ShownCommand
export const PRINT_ADDRESS = 'hsmlab open --print' as ShownCommand
export const STATUS = 'hsmlab status' as ShownCommand
export const REPLAY = 'hsmlab replay' as ShownCommand
export const CALLS = 'hsmlab calls' as ShownCommand
export const WHY = 'hsmlab why' as ShownCommand
export const METRICS = 'hsmlab metrics' as ShownCommand
export const SHOW_AUDIT = 'hsmlab audit show' as ShownCommand
export const VERIFY_AUDIT = 'hsmlab audit verify' as ShownCommand
export const RESPONSIBILITIES = 'hsmlab learn responsibilities' as ShownCommand
export const LIST_USERS = 'cloudhsm-cli user list' as ShownCommand
export const LIST_QUORUM_VALUES = 'cloudhsm-cli quorum token-sign list-quorum-values' as ShownCommand

export const listTokens = (): ShownCommand => shown(`${AS_ADMIN} quorum token-sign list`)
export const lookupEvents = (): ShownCommand => shown(`${AWS} cloudtrail lookup-events`)
export const listAlarms = (): ShownCommand => shown(`${AWS} cloudwatch describe-alarms`)
export const listKmsKeys = (): ShownCommand => shown(`${AWS} kms list-keys`)
export const listKeyStores = (): ShownCommand => shown(`${AWS} kms describe-custom-key-stores`)
export const listBackups = (): ShownCommand => shown(`${AWS} cloudhsmv2 describe-backups`)

export const listGrants = (keyArn: string): ShownCommand =>
  shown(`${AWS} kms list-grants --key-id ${shellWord(keyArn)}`)

/** `regionMicros`: by the Region's clock. */
export const replayAt = (regionMicros: number): ShownCommand => shown(`hsmlab replay --at ${exactly(regionMicros)}`)

export const restoreBackup = ({
  backupId,
  hsmType,
  mode,
  subnetIds,
}: Readonly<Record<'backupId' | 'hsmType' | 'mode' | 'subnetIds', string>>): ShownCommand =>
  shown(
    `${AWS} cloudhsmv2 create-cluster --hsm-type ${hsmType} --mode ${mode} --source-backup-id ${backupId} --subnet-ids ${subnetIds}`,
  )

export const makeCluster = (dataDirectory: string): ShownCommand =>
  shown(`${enterProduct(dataDirectory)}\n${createCluster('hsm2m.medium --mode FIPS')}`)

/** `seconds` 0: until it is healed. */
export const injectFault = (fault: Fault, seconds: number): ShownCommand =>
  shown(
    `hsmlab chaos ${faultArguments(fault)}${seconds === 0 || FAULTS[fault.fault].atOnce ? '' : ` --for ${seconds}s`}`,
  )

export const scenarioCommand = (name = 'az-outage', isFresh = false): ShownCommand =>
  shown(`hsmlab chaos run ${name}${isFresh ? ' --fresh' : ''}`)

export const learn = ({ name }: Exercise): ShownCommand => shown(`hsmlab learn ${name}`)

export const prepareExercise = (exercise: Exercise, dataDirectory: string): ShownCommand =>
  shown(preparation(exercise, dataDirectory).command)

/** The command of a step, the one that shows its outcome, or both. */
export const ofStep = (step: Step, ...parts: ReadonlyArray<'command' | 'look'>): ShownCommand =>
  shown(parts.flatMap((part) => step[part] ?? []).join('\n'))

/** The period is in microseconds of the Region's time. */
export const tellStory = (name: string, fromMicros?: number, toMicros?: number): ShownCommand =>
  shown(`hsmlab audit key ${shellWord(name)}${timeOption('from', fromMicros)}${timeOption('to', toMicros)}`)

export const prove = (reference: string): ShownCommand => shown(`hsmlab audit prove ${shellWord(reference)}`)

/** `regionMicros`: by the Region's clock. */
export const listFindings = (regionMicros?: number): ShownCommand =>
  shown(`hsmlab audit findings${timeOption('at', regionMicros)}`)

export const mendCommand = ({ commands }: Remediation): ShownCommand => shown(commands.join('\n'))
