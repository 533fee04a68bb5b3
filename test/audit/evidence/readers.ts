import { existsSync, readFileSync, rmSync } from 'node:fs'
import type { ExecutionContext } from 'ava'
import { type Arguments, type Home, USER1 } from '../../support/instance.ts'

/** These commands vouch for all the evidence. */
export const VERIFIERS = ['audit verify', 'replay --verify', 'audit report']
/** These readers name no key or user, so they work on any data folder. */
export const WHOLE_READERS = [...VERIFIERS, 'events --all']
export const READERS = [
  ...WHOLE_READERS,
  'replay --at now',
  'audit key cards',
  'audit user user1',
  'audit findings --fail-on never',
]

export const INTACT = 'The logs are intact'
/** The gap after a kill is no alarm: hsmlab has recorded it, and it accuses no file. */
const ALARM =
  /(?<!unaltered, but the evidence is )INCOMPLETE(?!: \S+ has a gap| \(unused-key\/missing:uses)|NOT INTACT|NOT CHECKED|NOT SIGNED|DIFFERS|UNKNOWN|cannot be replayed|NOT REPLAYED|\bdamaged/

/** For the report, `text` ends with the verdict of its page. */
export type Reading = Readonly<{ reader: string; status: number | null; text: string }>

const verdictIn = (page: string): string =>
  (readFileSync(page, 'utf8').match(/<section class="card verdict">[^]*?<\/section>/g) ?? [])
    .join('\n')
    .replaceAll(/<br ?\/?>|&#10;/g, '\n')
    .replaceAll(/<[^>]*>/g, '')

export const readAll = async (home: Home, readers = READERS, ...args: Arguments): Promise<ReadonlyArray<Reading>> => {
  const page = home.file('evidence.html')
  const readings: Reading[] = []
  for (const reader of readers) {
    const out = reader === 'audit report' ? ['--out', page] : []
    const { status, text } = await home.hsmlab(...reader.split(' '), ...out, ...args)
    readings.push({ reader, status, text: text + (existsSync(page) ? verdictIn(page) : '') })
    rmSync(page, { force: true })
  }
  return readings
}

/** The lines that report a problem, each with its indented details. */
export const alarmsIn = (text: string): ReadonlyArray<string> =>
  text.match(new RegExp(`^.*(?:${ALARM.source}).*(?:\\n {2}\\S.*)*`, 'gm')) ?? []

export const summaryOf = ({ reader, status, text }: Reading): string =>
  `${reader} exits with ${status}: ${alarmsIn(text).join(' | ').slice(0, 600) || text.slice(-200)}`.replaceAll(
    /\s+/g,
    ' ',
  )

export const isClean = ({ reader, status, text }: Reading): boolean =>
  status === 0 &&
  !ALARM.test(text) &&
  (reader !== 'audit report' || text.includes(INTACT) || text.includes('has a gap'))

export const accusesNothing = async (
  t: ExecutionContext,
  home: Home,
  readers = READERS,
  ...args: Arguments
): Promise<void> => {
  const readings = await readAll(home, readers, ...args)
  t.deepEqual(readings.filter((each) => !isClean(each)).map(summaryOf), [])
}

const cli = async (t: ExecutionContext, { cloudhsmCli }: Home, line: string): Promise<void> => {
  const { status, text } = await cloudhsmCli(USER1, ...line.split(' '))
  t.is(status, 0, text)
}

/** Generates the key that `READERS` asks for, and a key that wraps it. */
export const generateKeys = async (t: ExecutionContext, home: Home): Promise<void> => {
  for (const label of ['cards', 'kek --attributes wrap=true'])
    await cli(t, home, `key generate-symmetric aes --key-length-bytes 32 --label ${label}`)
}

/** Exports the key, and resolves to the id of the only HSM that has recorded this. */
export const exportKey = async (t: ExecutionContext, home: Home): Promise<string> => {
  await cli(t, home, 'key wrap aes-no-pad --payload-filter attr.label=cards --wrapping-filter attr.label=kek')
  const { stdout } = await home.hsmlab('events', '--type', 'KeyWrapped')
  return stdout
    .toString()
    .match(/hsm-\w{11}(?=:)/g)!
    .at(-1)!
}
