import { isDeepStrictEqual } from 'node:util'
import * as E from 'fp-ts/lib/Either.js'
import { type InstanceAddress, withControl } from '@hsmlab/adapter-node/local'
import {
  activeClusters,
  type BackupComparison,
  compareBackup,
  isLiving,
  listBackups,
  liveStatesOf,
  obstacleOf,
} from '@hsmlab/audit'
import { hsmsOf } from '@hsmlab/domain/cluster'
import { INTERRUPTED, restoreBackup, type RestoreStep } from '@hsmlab/instance'
import type { AsyncResult } from '@hsmlab/operator-api'
import type { Colour } from '../colour.ts'
import { commandResult, EXIT, type Outcome } from '../outcome.ts'
import type { Common, Context } from '../program/context.ts'
import { confirmed, refuse } from '../while-stopped.ts'
import { writeText } from '../write-text.ts'
import { accessText, changesTable, comparisonText, listText } from './backup-text.ts'
import { restoredText } from './restored-text.ts'

export type BackupOptions = Common & Readonly<{ cluster?: string; key?: string; replace?: true; yes?: true }>

/** The longest name of a step, with a gap. */
const STEP_WIDTH = 28

/** Why a new backup may not have the state of its cluster. */
const warningsOf = ({ backup, effects, hsmsDisagree, unchecked }: BackupComparison): ReadonlyArray<string> => {
  const changes = effects?.changes ?? []
  const cause = hsmsDisagree
    ? `The HSMs disagree, and the backup has only the state of ${backup.hsmId}.`
    : 'The cluster has changed during the backup.'
  const differences = changes.length === 0 ? '' : ` The backup differs from the cluster in:\n${changesTable(changes)}`
  return [
    ...(hsmsDisagree || changes.length > 0 ? [`${cause}${differences}`] : []),
    ...unchecked.map((text) => `The backup could not be compared with all HSMs. ${text}`),
  ]
}

/** Implements `hsmlab backup create`. Standard output has only the id, for scripts. */
export const createBackup = (
  instance: InstanceAddress,
  { cluster: named, json }: BackupOptions,
  warn: Context['warn'],
): Promise<Outcome> =>
  withControl(instance, async ({ call }): Promise<Outcome> => {
    const before = await liveStatesOf(instance, named)
    if (E.isLeft(before)) return before
    const active = activeClusters(before.right.plane)
    const [cluster, other] = active.filter(({ clusterId }) => named === undefined || clusterId === named)
    const ids = active.map(({ clusterId }) => clusterId).join(', ')
    if (active.length === 0) return refuse('NoCluster', 'There is no active cluster. See: hsmlab status')
    if (cluster === undefined || other !== undefined)
      return refuse('NoSingleCluster', `The active clusters are: ${ids}. Name one with --cluster.`)
    const { clusterId } = cluster
    if (hsmsOf(cluster).length === 0)
      return refuse('NoHsm', `${clusterId} has no HSM, so its last backup is current. See: hsmlab backup list`)
    const taken = await call('backUp', { clusterId })
    if (E.isLeft(taken)) return taken
    const { backupId } = taken.right
    const compared = await compareBackup(instance, backupId, undefined, before.right.bases)
    const warnings = E.isRight(compared)
      ? warningsOf(compared.right)
      : [`The backup could not be compared with the HSMs. ${compared.left.message}`]
    if (json !== true) for (const warning of warnings) warn(warning)
    return E.right(
      commandResult({ backupId, clusterId, ...(E.isRight(compared) && compared.right.backup), warnings }, backupId),
    )
  })

/** Implements `hsmlab backup list`. */
export const showBackups = async (instance: InstanceAddress, colour: Colour): Promise<Outcome> => {
  const list = await listBackups(instance)
  if (E.isLeft(list)) return list
  return E.right(
    commandResult(
      list.right,
      listText(list.right, colour),
      list.right.unchecked === undefined ? EXIT.done : EXIT.failed,
    ),
  )
}

/** Implements `hsmlab backup show`. It fails if the backup cannot be restored, or if the comparison is incomplete. */
export const showBackup = async (
  instance: InstanceAddress,
  name: string,
  { cluster }: BackupOptions,
  colour: Colour,
): Promise<Outcome> => {
  const compared = await compareBackup(instance, name, cluster)
  if (E.isLeft(compared)) return compared
  const { backup, original, effects, hsmsDisagree, unchecked } = compared.right
  const obstacle = obstacleOf(backup)
  const restore = `hsmlab backup restore ${backup.backupId}${cluster === undefined ? '' : ` --cluster ${cluster}`}`
  const next =
    obstacle?.message ?? `To bring one key back: ${restore} --key LABEL\nTo replace the cluster: ${restore} --replace`
  const json = { backup, clusterId: original?.clusterId, ...effects, hsmsDisagree, unchecked, obstacle }
  const exit = obstacle === undefined && unchecked.length === 0 ? EXIT.done : EXIT.failed
  return E.right(commandResult(json, `${comparisonText(compared.right, colour)}\n\n${next}`, exit))
}

/** An instance that does not answer counts as permanent. */
const isTemporary = async (instance: InstanceAddress): Promise<boolean> => {
  const status = await withControl(instance, ({ call }) => call('status', {}))
  return E.isRight(status) && status.right.isTemporary === true
}

/** Implements `hsmlab backup restore` with `--key` or `--replace`. With `--json`, the progress goes to standard error. */
export const restore = async (context: Context, name: string, options: BackupOptions): Promise<void> => {
  const { io, colour } = context
  const say = (text: string): void => writeText(options.json === true ? io.errors : io.output, `${text}\n`)
  const stopping = new AbortController()
  const steps: RestoreStep[] = []
  io.onStopSignal(() => {
    if (stopping.signal.aborted) {
      context.warn('Stopped. Run the same command again, to finish or clean up.')
      process.exit(EXIT.interrupted)
    }
    stopping.abort()
    context.warn('The restore ends as soon as that is safe. Ctrl-C now would leave it unfinished.')
  })
  const unchanged = (what: string): string => (steps.length === 0 ? 'Nothing was changed.' : what)
  const confirm = async (comparison: BackupComparison): AsyncResult<BackupComparison> => {
    const { backup, original, effects } = comparison
    const text = `${comparisonText(comparison, colour)}\n`
    say(text)
    const isHidden = options.json !== true && !io.output.isTTY
    // The question is on the terminal, also if the output goes to a file.
    if (isHidden && options.yes !== true && io.ask !== undefined) writeText(io.errors, `${text}\n`)
    const question = original === undefined ? 'Create a cluster?' : `Replace ${original.clusterId}?`
    const refusal = unchanged('The cluster was not replaced.')
    const answer = await confirmed({ yes: options.yes === true, ask: io.ask }, { question, refusal, declined: refusal })
    if (E.isLeft(answer) || options.yes === true) return E.map(() => comparison)(answer)
    const clusterId = original !== undefined && isLiving(original) ? original.clusterId : undefined
    const again = await compareBackup(context.instance(options), backup.backupId, clusterId)
    if (E.isLeft(again)) return again
    if (isDeepStrictEqual(again.right.effects, effects)) return again
    say('\nThe cluster has changed since that comparison.\n')
    return confirm(again.right)
  }
  const warnings: string[] = []
  const restored = await restoreBackup({
    instance: context.instance(options),
    backup: name,
    clusterId: options.cluster,
    key: options.key,
    environment: io.environment,
    signal: stopping.signal,
    confirm,
    confirmKeys: async (access, unchecked) => {
      const heading = `The key ${access.length === 0 ? 'may' : 'will'} return with less protection than it last had:`
      warnings.push([heading, ...access.map(accessText), ...unchecked].join('\n  '))
      const list = warnings.at(-1) ?? ''
      context.warn(list)
      const declined = unchanged('The key was not restored.')
      const refusal = options.json === true ? `${list}\n${declined}` : declined
      const yes = options.yes === true || (await isTemporary(context.instance(options)))
      return confirmed({ yes, ask: io.ask }, { question: 'Restore it?', refusal, declined })
    },
    onStep: (step) => {
      steps.push(step)
      say(`${colour.strong(step.name.padEnd(STEP_WIDTH))}${step.detail}`)
    },
    onNote: say,
    onWarning: (text) => {
      warnings.push(text)
      context.warn(text)
    },
    onResult: (result) => say(steps.length === 0 ? restoredText(result) : `\n${restoredText(result)}\n`),
  })
  if (E.isRight(restored)) {
    const result = commandResult({ ...restored.right, steps, warnings }, '')
    return options.json === true ? context.printOutcome(E.right(result), options) : undefined
  }
  context.fail(restored.left, options)
  if (restored.left.code === INTERRUPTED) context.end(E.right(EXIT.interrupted), options)
}
