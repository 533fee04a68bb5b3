/** Test cases for the settings rules in docs/connect/settings.md. Every client runs each case over the socket and over the network. */

export type Transport = 'socket' | 'network'

/** The folder of a settings file: the installed client, the data folder, or that of `CLOUDHSM_CONFIG_FILENAME`. */
export type Where = 'installed' | 'data' | 'named'

/** The cluster has one HSM, so a client can sign only if the file that it reads sets `signs`. */
export type Settings = Readonly<{
  signs?: true
  hasNoServer?: true
  logging?: Readonly<Record<string, string>>
  /** Transforms the text before it is saved, as an editor or a user might. */
  saved?: (text: string) => string | Buffer
}>

export type Case = Readonly<{
  title: string
  /** An installed file that is not listed keeps its default content. `missing`: the variable names a file that does not exist. */
  files: Readonly<Partial<Record<Where, Settings | 'missing'>>>
  /** Over the socket, the client finds the instance through `.hsmlab` in the working folder instead of `HSMLAB_DATA`. */
  isDataNearby?: true
  /** The installed client has a log file from 31 January 2026. */
  hasOldLog?: true
  /** `signs`, or the expected error message. */
  outcome: Readonly<Record<Transport, 'signs' | RegExp>>
  /** Expected on standard error, whatever the outcome. */
  errorOutput?: RegExp
  /** Expected log files, by a path that starts with a `Where`. `TOOL` stands for the client's name in file names. */
  logs?: Readonly<Record<string, RegExp | 'absent'>>
}>

const both = (outcome: 'signs' | RegExp): Case['outcome'] => ({ socket: outcome, network: outcome })

const ONE_HSM = /available on at least 2 HSMs/
const REFUSED = /^\S+\.\d{3}Z ERROR .*available on at least 2 HSMs/m
const DONE = /^\S+\.\d{3}Z DEBUG .*: (CKR_OK|done)$/m
const LOG = 'installed/run/cloudhsm-TOOL.log'

export const CASES: ReadonlyArray<Case> = [
  {
    title: 'the installed file takes precedence over the file in the data folder',
    files: { installed: { signs: true, logging: { log_level: 'error' } }, data: {} },
    outcome: both('signs'),
    logs: { [LOG]: 'absent' },
  },
  {
    title: 'a refusal is written to the log of the installed client, which is rotated daily',
    files: { installed: {} },
    hasOldLog: true,
    outcome: both(ONE_HSM),
    logs: { [LOG]: REFUSED, [`${LOG}.2026-01-31`]: /^old\n$/ },
  },
  {
    title: 'the file in HSMLAB_DATA takes precedence over an unchanged installed file',
    files: { data: { signs: true, logging: { log_level: 'debug' } } },
    outcome: both('signs'),
    logs: { 'data/run/cloudhsm-TOOL.log': DONE, [LOG]: 'absent' },
  },
  {
    title: 'a client that is not configured needs HSMLAB_DATA',
    files: {},
    outcome: { socket: ONE_HSM, network: /Config key hostname has invalid value %%HSM_IP_ADDRESS%%.*configure-\S+ -a/ },
    logs: { [LOG]: /Z ERROR / },
  },
  {
    title:
      'CLOUDHSM_CONFIG_FILENAME takes precedence, may be saved on Windows, and has paths relative to the parent of its folder',
    files: {
      installed: {},
      named: {
        signs: true,
        logging: { log_file: 'new/folder/TOOL.log', log_level: 'DEBUG' },
        saved: (text) => Buffer.from(`\u{feff}${text.replaceAll('\n', '\r\n')}`, 'utf16le'),
      },
    },
    outcome: both('signs'),
    logs: { 'named/new/folder/TOOL.log': DONE, [LOG]: 'absent' },
  },
  {
    title: 'a missing CLOUDHSM_CONFIG_FILENAME is an error',
    files: { installed: { signs: true }, named: 'missing' },
    outcome: both(/named\/etc\/cloudhsm-\S+\.cfg:? (does not exist|(there is )?no such file)/i),
  },
  {
    title: 'a file that is not JSON is reported',
    files: { installed: { signs: true, saved: (text) => text.slice(0, 30) } },
    outcome: both(/installed\/etc\/cloudhsm-\S+\.cfg(:\d+: | is not JSON)/),
  },
  {
    title: 'an invalid value is reported with its file and line',
    files: { installed: { signs: true, logging: { log_level: 'loud' } } },
    outcome: both(/installed\/etc\/cloudhsm-\S+\.cfg:3: .*debug or trace/),
  },
  {
    title: 'a file without a server falls back to the nearest data folder',
    files: { named: { signs: true, hasNoServer: true } },
    isDataNearby: true,
    outcome: { socket: 'signs', network: /named\/etc\/cloudhsm-\S+\.cfg names no server\. Set .* configure-\S+ -a/ },
  },
  {
    title: 'the log type term writes to standard error',
    files: { installed: { logging: { log_type: 'term' } } },
    outcome: both(ONE_HSM),
    errorOutput: /ERROR .*available on at least 2 HSMs/,
    logs: { [LOG]: 'absent' },
  },
  {
    title: 'an unwritable log file is reported, and the program continues',
    files: { installed: { signs: true, logging: { log_file: 'etc', log_level: 'debug' } } },
    outcome: both('signs'),
    errorOutput: /the log file \S+installed\/etc cannot be written/,
  },
]
