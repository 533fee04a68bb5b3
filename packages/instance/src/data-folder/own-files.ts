/**
 * The rule for which files in a data folder are hsmlab's. Users keep files there too, also in `keys` or `log`, so the name of a top folder
 * decides nothing. `DATA_FOLDER` lists every name that a release has written, down to the single file. All other names are the user's,
 * and so is a symbolic link. Code that removes or moves a folder's contents calls `contentsOf`.
 */

import { type Dirent, readdirSync } from 'node:fs'
import { rm } from 'node:fs/promises'
import { join } from 'node:path'
import { CLIENT_TOOLS } from '@hsmlab/ports'
import { REGION_LOGS } from '@hsmlab/region/services'
import { CHECKPOINT_FOLDER } from './checkpoint-stages.ts'

/** `--from` unpacks a saved state here, and then moves it up. */
export const RESTORE_DRAFT = 'restore.draft'

/** The record and the reports of the last scenario that was started from the console. */
export const SCENARIO_RUN_FOLDER = 'scenario-run'

/** An empty file, which says that hsmlab may use its names in this folder. See `data-folder-problem.ts`. */
export const FOLDER_MARKER = '.hsmlab-folder'

/**
 * `link`: a socket, a link or a file. `all`: a folder of another program, or a working copy, with all that it contains. `isUnit`: a service
 * removes such a folder as a whole when its log does not name it, so a file of the user cannot be left there.
 */
type Rule = Readonly<{ name: RegExp; holds: 'file' | 'link' | 'all' | Layout; isUnit?: boolean }>
type Layout = ReadonlyArray<Rule>

/** In these patterns, a dot stands for itself. */
const named = (pattern: string): RegExp => new RegExp(`^(?:${pattern.replaceAll('.', '\\.')})$`)
const folder = (pattern: string, ...holds: Layout): Rule => ({ name: named(pattern), holds })
const unit = (pattern: string, ...holds: Layout): Rule => ({ ...folder(pattern, ...holds), isUnit: true })
const all = (pattern: string): Rule => ({ name: named(pattern), holds: 'all' })
const links = (pattern: string): Rule => ({ name: named(pattern), holds: 'link' })
/** Includes the drafts of `writeWholeFile`. A suffix that looks like a date marks a copy of the user. */
const files = (pattern: string): Rule => ({
  name: named(`(?:${pattern})(.(?!20\\d{10})[\\da-f]{12})?`),
  holds: 'file',
})

const ZONE = '[a-z]{2}(-[a-z]+)+-\\d[a-z]'
const HSM = 'hsm-[2-7a-zA-Z]{11,16}'
const TITLE = `controller|region|audit-sink|client-proxy(-\\d+)?|hsm-node-${ZONE}`
const TOOL = `cloudhsm-(${CLIENT_TOOLS.join('|')})`
const TIME = '\\d{4}-\\d\\d-\\d\\dT[\\d.-]+Z'
const LOGS = ['audit', 'controller', 'key-uses', 'operator', ...REGION_LOGS].join('|')
const SOCKETS = links('client.sock|control.sock|pkcs11.sock|door.sock')

const LEVEL_FILES = files(
  '(CURRENT|LOCK|LOG(.old)?|COPY(.new)?|MANIFEST-\\d+|\\d{6,}.(log|ldb|sst|dbtmp))(.damaged|.torn)*',
)
const LOG = [files('head|reserve'), folder('log', LEVEL_FILES, folder('lost', LEVEL_FILES))]
/** `content`: the files that the log names. A repair keeps them with the damaged log. */
const logWith = (...content: Layout): Layout => [
  ...LOG,
  ...content,
  folder(`new|(ready|damaged)-${TIME}`, ...LOG, ...content),
]
const stored = (name: string, content: Rule): Layout =>
  logWith(folder(`${name}(.unknown)?`, content), files(`${name}.unverified`))
const BYTE_FILES = folder('[\\da-f]{2}', files('[\\da-f]{18}(-\\d+)?'))
const DATABASE = unit(
  '(db|snap)-[\\dA-Z]{26}(-\\d+)?',
  files('PG_VERSION|(pg_hba|pg_ident|postgresql(.auto)?).conf|postmaster.(pid|opts)|backup_label(.old)?'),
  files('pg_\\w+|tablespace_map(.old)?|current_logfiles|postgresql.auto.conf.tmp'),
  all('base|global|pg_[a-z_]+'),
)

const LOG_FOLDERS = [
  folder('controller', ...logWith(folder('backups', ...LOG))),
  folder('s3', ...stored('objects', BYTE_FILES)),
  folder('ebs', ...stored('blocks', BYTE_FILES)),
  folder('databases', ...stored('files', DATABASE)),
  folder('cloudwatch', ...logWith(folder('data-points', ...logWith()))),
  folder(LOGS, ...logWith()),
  folder('hsm', folder(ZONE, unit(HSM, files('device.key'), ...logWith()))),
]

/** C2SP's tiles split a large index into groups of three digits. */
const tilesIn = (depth: number): Layout => [
  files('\\d{3}(.\\d+)?'),
  folder('\\d{3}.p', files('\\d+(.\\d+)?')),
  ...(depth === 0 ? [] : [folder('x\\d{3}', ...tilesIn(depth - 1))]),
]

const DATA_FOLDER: Layout = [
  ...LOG_FOLDERS,
  files('customerCA.(crt|key)|consoleCA.crt|ready-made|resets.json|instance.json|(key-uses|cloudtrail-events).open'),
  files(`.gitignore|${FOLDER_MARKER}|logs-in-memory|cloudhsm-cli.history|hsmlab.log(.\\d)?|up.err|up-\\d+.(err|json)`),
  files('hold-\\d+|pid(.turn)*(.[\\da-f-]{36})?|pid.probe-\\d+'),
  SOCKETS,
  all(`keys.draft|${RESTORE_DRAFT}`),
  folder(CHECKPOINT_FOLDER, all('saved-\\d+|draft|clearing|filling|old|copy'), files('record')),
  folder(
    'keys',
    files(`(audit-sink|checkpoints|client-proxy|console-ca|controller|host-losses|operator|rack-${ZONE}|region).json`),
    files('audit-log.pem(.[\\da-f]{16})?|console-token|elsewhere|logs-to-make|operator.has-log'),
  ),
  folder(
    'audit-log',
    files('keys'),
    folder(
      `${LOGS}|key-uses-\\d+|${HSM}(-changes)?`,
      files('checkpoint(.\\d+)?'),
      folder('tile', folder('\\d+|entries', ...tilesIn(4))),
    ),
  ),
  folder(
    'services',
    files(`(checkpoints|joined|refused).json|(${TITLE}).outdated`),
    folder(
      `${TITLE}|audit-reader|aws`,
      files('(credentials|endpoint-ca|keys).json|logs-to-make|nats-ca.crt|nats.nkey'),
      SOCKETS,
      folder(`superseded-${TIME}`, ...LOG_FOLDERS),
    ),
  ),
  folder('bound', files('credentials'), links('(lib)?hsmlab_pkcs11.(so|dylib|dll)')),
  folder('clusters', files('hsm-subnets'), folder('cluster-[2-7a-zA-Z]{11,16}', files('customerCA.crt'))),
  folder(
    'endpoint-ca',
    files('bundle-[\\da-f]{12}.pem(.\\d+)?'),
    folder('(certs|[\\da-f]{8})', files('[\\da-f]{8}.0(.\\d+)?')),
  ),
  folder('etc', files(`${TOOL}.cfg`)),
  folder('hardware', files('(AWS_CloudHSM_Root-G1|liquid_security_certificate).(crt|key)')),
  folder('heads', files(LOGS)),
  folder(
    'jetstream',
    folder('local', files('access.json|nats.conf'), folder('js', all('jetstream'))),
    folder(ZONE, all('jetstream')),
  ),
  folder('last-known', files('(region|client-proxy)(.draft)?')),
  folder('log', files(`(${TITLE}|nats).log(.\\d)?`)),
  folder(SCENARIO_RUN_FOLDER, files('run.json|report.(html|json)|[a-z-]+.expanded.yaml')),
  folder('run', files(`${TOOL}.log(.\\d{4}(-\\d\\d){2,3})?`)),
]

/** Whether hsmlab uses this name at the top of a data folder. */
export const isOwnName = (name: string): boolean => DATA_FOLDER.some((rule) => rule.name.test(name))

const fits = (entry: Dirent, { holds }: Rule): boolean =>
  holds === 'link' ? !entry.isDirectory() : holds === 'file' ? entry.isFile() : entry.isDirectory()

/** A running instance removes folders at any time. Other errors throw, because they do not show that a folder is empty. */
const entriesIn = (path: string): ReadonlyArray<Dirent> => {
  try {
    return readdirSync(path, { withFileTypes: true })
  } catch (cause) {
    if (['ENOENT', 'ENOTDIR'].includes((cause as NodeJS.ErrnoException).code ?? '')) return []
    throw cause
  }
}

export const namesIn = (path: string): ReadonlyArray<string> => entriesIn(path).map(({ name }) => name)

/** Paths that are relative to the data folder, with `/`. A folder stands for all that it contains. */
export type Contents = Readonly<{
  own: ReadonlyArray<string>
  foreign: ReadonlyArray<string>
  /** The foreign paths that are links with one of hsmlab's names. The services follow them. */
  linked: ReadonlyArray<string>
  /** The foreign paths that no reset can work around: those in a unit, and links in place of hsmlab's folders. */
  obstacles: ReadonlyArray<string>
}>

/** Sorts the contents of a data folder, or only those at the relative path `within`. Throws the system's error. */
export const contentsOf = (root: string, within = ''): Contents => {
  const steps = within.split(/[\\/]/).filter((step) => step !== '')
  const found: Record<keyof Contents, string[]> = { own: [], foreign: [], linked: [], obstacles: [] }
  const visit = (parent: ReadonlyArray<string>, layout: Layout, isInUnit: boolean): void => {
    for (const entry of entriesIn(join(root, ...parent))) {
      if (entry.name !== (steps[parent.length] ?? entry.name)) continue
      const names = [...parent, entry.name]
      const rules = layout.filter(({ name }) => name.test(entry.name))
      const rule = rules.find((each) => fits(entry, each))
      const [path, ownBefore, foreignBefore] = [names.join('/'), found.own.length, found.foreign.length]
      if (rule === undefined) {
        found.foreign.push(path)
        const replaced = entry.isSymbolicLink() ? rules[0] : undefined
        if (replaced !== undefined) found.linked.push(path)
        if (isInUnit || typeof replaced?.holds === 'object') found.obstacles.push(path)
        continue
      }
      if (typeof rule.holds !== 'string') visit(names, rule.holds, isInUnit || rule.isUnit === true)
      if (found.foreign.length > foreignBefore || names.length < steps.length) continue
      found.own.splice(ownBefore, Infinity, path)
    }
  }
  visit([], DATA_FOLDER, false)
  return found
}

/** Whether the folder at the relative path `within` has an entry of hsmlab, perhaps behind a link. */
export const hasOwnFiles = (root: string, within: string): boolean => {
  const { own, linked } = contentsOf(root, within)
  return own.length + linked.length > 0 && entriesIn(join(root, within)).length > 0
}

/** Removes hsmlab's files at the relative path `within`, and the folders that have nothing else. Rejects with the system's error. */
export const removeOwnFiles = async (root: string, within: string): Promise<void> => {
  for (const path of contentsOf(root, within).own)
    await rm(join(root, path), { recursive: true, force: true, maxRetries: 5 })
}
