import type { Remediation } from '@hsmlab/audit/replay'
import { shellWord } from '@hsmlab/base'
import {
  AS_ADMIN,
  AWS,
  createCluster,
  enterInstance,
  type Exercise,
  onNewInstance,
  preparation,
  type Step,
} from '@hsmlab/learn'
import { type Fault, faultArguments, FAULTS, type KeyTask, keyTaskArguments } from '@hsmlab/operator-api'
import { exactly } from './time-text.ts'

/**
 * Every command that the console shows. `test/console/commands.int.test.ts` runs each export of this file, and checks that no other
 * file has a command.
 */
export type CommandView = string & Readonly<{ isShownCommand: true }>

const commandView = (text: string): CommandView => text as CommandView

const timeOption = (name: string, micros: number | undefined): string =>
  micros === undefined ? '' : ` --${name} ${exactly(micros)}`

export const UP = 'hsmlab up' as CommandView
export const PRINT_ADDRESS = 'hsmlab open --print' as CommandView
export const STATUS = 'hsmlab status' as CommandView
export const REPLAY = 'hsmlab replay' as CommandView
export const CALLS = 'hsmlab calls --follow' as CommandView
export const WHY = 'hsmlab why' as CommandView
export const METRICS = 'hsmlab metrics' as CommandView
export const SHOW_AUDIT = 'hsmlab audit show' as CommandView
export const VERIFY_AUDIT = 'hsmlab audit verify' as CommandView
export const RESPONSIBILITIES = 'hsmlab learn responsibilities' as CommandView
export const LIST_USERS = 'cloudhsm-cli user list' as CommandView
export const LIST_QUORUM_VALUES = 'cloudhsm-cli quorum token-sign list-quorum-values' as CommandView

export const listTokens = (): CommandView => commandView(`${AS_ADMIN} quorum token-sign list`)
export const lookupEvents = (): CommandView => commandView(`${AWS} cloudtrail lookup-events`)
export const listAlarms = (): CommandView => commandView(`${AWS} cloudwatch describe-alarms`)
export const listKmsKeys = (): CommandView => commandView(`${AWS} kms list-keys`)
export const listKeyStores = (): CommandView => commandView(`${AWS} kms describe-custom-key-stores`)
export const listBackups = (): CommandView => commandView('hsmlab backup list')

export const listGrants = (keyArn: string): CommandView =>
  commandView(`${AWS} kms list-grants --key-id ${shellWord(keyArn)}`)

/** `regionMicros` is in the Region's time. */
export const replayAt = (regionMicros: number): CommandView =>
  commandView(`hsmlab replay --at ${exactly(regionMicros)}`)

export const restoreBackup = (backupId: string): CommandView => commandView(`hsmlab backup restore ${backupId}`)

export const makeCluster = (dataDirectory: string): CommandView =>
  commandView(`${enterInstance(dataDirectory)}\n${createCluster('hsm2m.medium --mode FIPS')}`)

/** With `seconds` 0, the fault lasts until it is healed. */
export const injectFault = (fault: Fault, seconds: number): CommandView =>
  commandView(
    `hsmlab chaos ${faultArguments(fault)}${seconds === 0 || FAULTS[fault.fault].atOnce ? '' : ` --for ${seconds}s`}`,
  )

export const scenarioCommand = (name = 'az-outage', isFresh = false): CommandView =>
  commandView(`hsmlab chaos run ${name}${isFresh ? ' --fresh' : ''}`)

export const learn = ({ name }: Exercise): CommandView => commandView(`hsmlab learn ${name}`)

export const learnElsewhere = (exercise: Exercise): CommandView => commandView(onNewInstance(exercise))

export const prepareExercise = (exercise: Exercise, dataDirectory: string): CommandView =>
  commandView(preparation(exercise, dataDirectory).command)

/** The command of a step, the command that shows its outcome, or both. */
export const ofStep = (step: Step, ...parts: ReadonlyArray<'command' | 'look'>): CommandView =>
  commandView(parts.flatMap((part) => step[part] ?? []).join('\n'))

/** The arguments of `--from` and `--to`. An empty text leaves its option out. */
export type TypedPeriod = Readonly<Record<'from' | 'to', string>>

const periodOptions = (period: TypedPeriod): string =>
  Object.entries(period)
    .map(([name, text]) => (text === '' ? '' : ` --${name} ${shellWord(text)}`))
    .join('')

const ofName = (command: string, name: string, options: string): CommandView =>
  commandView(
    `${command} ${name.startsWith('-') ? `${options} -- ${shellWord(name)}`.trim() : `${shellWord(name)}${options}`}`,
  )

export const auditKey = (name: string, period: TypedPeriod): CommandView =>
  ofName('hsmlab audit key', name, periodOptions(period))

/** The command that lists the actions on a key, or else of a user, or else of everybody. */
export const auditActions = (user: string, key: string, period: TypedPeriod): CommandView =>
  user === '' && key === ''
    ? commandView(`hsmlab audit report${periodOptions(period)}`)
    : ofName(`hsmlab audit ${key === '' ? 'user' : 'key'}`, key || user, `${periodOptions(period)} --all`)

/** Selects the cluster for a command of CloudHSM CLI. */
export const inCluster = (command: CommandView, clusterId: string | undefined): CommandView =>
  clusterId === undefined ? command : commandView(`${command} --cluster-id ${clusterId}`)

/** The command takes the password from the variable `PASSWORD`. */
export const keyTaskCommand = (task: KeyTask, username: string): CommandView =>
  commandView(
    `CLOUDHSM_ROLE=crypto-user CLOUDHSM_PIN=${shellWord(username)}:"$PASSWORD" cloudhsm-cli ${keyTaskArguments(task).map(shellWord).join(' ')}`,
  )

export const prove = (reference: string): CommandView => commandView(`hsmlab audit prove ${shellWord(reference)}`)

/** `regionMicros` is in the Region's time. */
export const listFindings = (regionMicros?: number): CommandView =>
  commandView(`hsmlab audit findings${timeOption('at', regionMicros)}`)

export const fixCommand = ({ commands }: Remediation): CommandView => commandView(commands.join('\n'))
