import { type Either, isRight } from 'fp-ts/lib/Either.js'
import * as t from 'io-ts'
import { groupedCountText, struct, visible } from '@hsmlab/base'
import { Fault, faultKind, type FaultName } from './faults.ts'
import type { Problem } from '../wire/messages.ts'

/** Whether the fault can destroy the content of an HSM, or makes the controller replace it. */
export const endangersHsm = (name: FaultName): boolean => {
  const { hsmEffect } = faultKind(name)
  return hsmEffect === 'destroys' || hsmEffect === 'retires'
}

/** The HSMs that these faults harm in this way. */
export const harmedHsms = (faults: ReadonlyArray<Fault>, harm: 'destroys' | 'retires'): ReadonlyArray<string> =>
  faults.flatMap((fault) => (faultKind(fault.fault).hsmEffect === harm && 'hsm' in fault ? (fault.hsm ?? []) : []))

const RESOURCE_NOUNS = {
  backup: 'backup',
  'kms-key': 'KMS key',
  'key-material': 'imported material of the KMS key',
  object: 'S3 object',
  database: 'database',
  'database-snapshot': 'database snapshot',
} as const

const CONTENT_NOUNS = {
  key: 'key',
  certificate: 'certificate',
  'key-deletion': 'deletion of the key',
  'certificate-deletion': 'deletion of the certificate',
  'key-protection': 'protection of the key',
  user: 'user',
  password: 'current password of',
  'user-deletion': 'deletion of the user',
  'user-protection': 'protection of the user',
} as const

const inCluster = { clusterId: t.string }
const details = { backupId: t.string, change: t.string }

/**
 * Something that a command would end. `backupId`: the newest backup that still has it. `password`: the user stays, with an older password.
 * A lost deletion brings its key or user back. `change`: how a protection is loosened. `name`: a key's aliases, or a backup's cluster.
 * `more` counts the losses that did not fit into a response.
 */
export const Loss = t.union([
  struct(
    {
      kind: t.keyof({
        key: null,
        certificate: null,
        'key-deletion': null,
        'certificate-deletion': null,
        'key-protection': null,
      }),
      ...inCluster,
      handle: t.string,
      label: t.string,
    },
    details,
  ),
  struct(
    {
      kind: t.keyof({ user: null, password: null, 'user-deletion': null, 'user-protection': null }),
      ...inCluster,
      username: t.string,
      role: t.string,
    },
    details,
  ),
  t.strict({ kind: t.literal('policy'), ...inCluster, change: t.string }),
  struct({ kind: t.keyof(RESOURCE_NOUNS), id: t.string }, { name: t.string }),
  t.strict({ kind: t.literal('unchecked'), reason: t.string }),
  t.strict({ kind: t.literal('more'), count: t.number }),
])
export type Loss = t.TypeOf<typeof Loss>

const Losses = t.strict({ losses: t.readonlyArray(Loss) })

/** Forecasts that change nothing. A failed check is a loss of the kind `unchecked`. A temporary instance has nothing to lose. */
export const LOSS_METHODS = {
  /** What the clusters would lack if all these faults happened now, once the active faults are healed. */
  faultLosses: { params: t.strict({ faults: t.readonlyArray(Fault) }), result: Losses },
  /** What exists now, and would be deleted permanently by `clockForward`. */
  clockLosses: { params: t.strict({ millis: t.number }), result: Losses },
} as const

/** A forecast that has failed is not an empty list. */
export const lossesOrUnchecked = (forecast: Either<Problem, t.TypeOf<typeof Losses>>): ReadonlyArray<Loss> =>
  isRight(forecast) ? forecast.right.losses : [{ kind: 'unchecked', reason: forecast.left.message }]

const LINES_PER_KIND_MAX = 10

const lossLine = (loss: Loss, quote: (text: string) => string): string => {
  if (loss.kind === 'unchecked') return `could not be checked: ${loss.reason}`
  if (loss.kind === 'more') return `and ${groupedCountText(loss.count, 'more item')}`
  if ('id' in loss) return `${RESOURCE_NOUNS[loss.kind]} ${quote(loss.id)}${loss.name ? ` (${loss.name})` : ''}`
  if (loss.kind === 'policy') return `policy of ${loss.clusterId}: ${loss.change}`
  const { kind, clusterId, backupId, change } = loss
  const what = 'handle' in loss ? `${quote(loss.label)} (${loss.handle})` : `${quote(loss.username)} (${loss.role})`
  const line = `${CONTENT_NOUNS[kind]} ${what} of ${clusterId}${change === undefined ? '' : `: ${change}`}`
  if (backupId === undefined) return line
  const option = kind === 'key' ? ` --key ${loss.handle}` : ''
  return `${line}. A backup has it: hsmlab backup restore ${backupId}${option} --cluster ${clusterId}`
}

/** One line for each loss, up to a limit for each kind. `mark` gets each text of the user. */
export const lossLines = (
  losses: ReadonlyArray<Loss>,
  mark = (text: string): string => text,
): ReadonlyArray<string> => {
  const shown = [...new Set(losses.map(({ kind }) => kind))].flatMap((kind) =>
    kind === 'more' ? [] : losses.filter((loss) => loss.kind === kind).slice(0, LINES_PER_KIND_MAX),
  )
  const count = losses.reduce((sum, loss) => sum + (loss.kind === 'more' ? loss.count : 1), -shown.length)
  return [...shown, ...(count === 0 ? [] : [{ kind: 'more', count } as const])].map((loss) =>
    lossLine(loss, (text) => `"${mark(visible(text))}"`),
  )
}

/** The sentence above `lossLines`. `action` is its subject, such as `tamper hsm-abcdefghijk`. */
export const lossHeading = (action: string, losses: ReadonlyArray<Loss>): string =>
  `${action} ${losses.every(({ kind }) => kind === 'unchecked') ? 'may destroy data' : 'destroys'}:`

/** The heading and the lines, as one text. */
export const lossText = (action: string, losses: ReadonlyArray<Loss>, mark?: (text: string) => string): string =>
  [lossHeading(action, losses), ...lossLines(losses, mark)].join('\n  ')
