import { mkdir, readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { median, type ResumingSpeed } from './figures.ts'
import { CLI } from './key-places.ts'
import { hsmLogIn } from './measure-listing.ts'
import { appendEvents, type SampleEvents } from './replay-speed.ts'
import { BenchFailure, runTool } from './run-tool.ts'
import { HSMLAB, startInstance } from './targets.ts'

const ROUNDS = 5

const timed = async (work: () => Promise<number>): Promise<Readonly<{ millis: number; events: number }>> => {
  const begun = performance.now()
  const events = await work()
  return { events, millis: performance.now() - begun }
}

const listed = async (data: string, ...args: ReadonlyArray<string>): Promise<number> =>
  (await runTool(process.execPath, [HSMLAB, 'events', '--all', '--json', '--data', data, ...args])).split('\n').length -
  1

const paged = async (data: string): Promise<() => Promise<number>> => {
  const printed = await runTool(process.execPath, [HSMLAB, 'env', '--json', '--data', data])
  const { HSMLAB_API_URL: url, HSMLAB_API_TOKEN: token } = JSON.parse(printed) as Record<string, string>
  const readFrom = async (after = ''): Promise<number> => {
    const response = await fetch(`${url}/v1/events?all=true${after}`, { headers: { authorization: `Bearer ${token}` } })
    if (!response.ok) throw new BenchFailure(`GET /v1/events: ${await response.text()}`)
    const { events, cursor, hasMore } = (await response.json()) as Readonly<{
      events: unknown[]
      cursor: string
      hasMore: boolean
    }>
    return events.length + (hasMore ? await readFrom(`&after=${cursor}`) : 0)
  }
  return readFrom
}

/** Starts an instance whose history has `count` events. Its cursor is from before the creation of one key. */
const withCursor = async (stack: AsyncDisposableStack, folder: string, { sessions }: SampleEvents, count: number) => {
  const [data, file] = [join(folder, String(count)), join(folder, `${count}.cursor`)]
  await appendEvents(await (await hsmLogIn(data))(), sessions, count)
  const { pin } = stack.use(await startInstance(data, ['--console-port', '0']))
  await listed(data, '-n', '0', '--cursor-file', file)
  const generate = 'key generate-symmetric aes --label new --key-length-bytes 32'.split(' ')
  await runTool(process.execPath, [CLI, ...generate], {
    HSMLAB_DATA: data,
    CLOUDHSM_ROLE: 'crypto-user',
    CLOUDHSM_PIN: pin,
  })
  const cursor = (await readFile(file, 'utf8')).trim()
  return { data, resume: () => timed(() => listed(data, '--after-cursor', cursor)) }
}

/** Times a resumed listing on two sizes of history in turn, and the pages of the HTTP API beside `hsmlab events --json`. */
export const measureResuming = async (sample: SampleEvents, folder: string, events: number): Promise<ResumingSpeed> => {
  await using stack = new AsyncDisposableStack()
  await mkdir(folder, { recursive: true })
  const [small, large] = [
    await withCursor(stack, folder, sample, events / 10),
    await withCursor(stack, folder, sample, events),
  ]
  const rounds = []
  for (let round = 0; round < ROUNDS; round += 1) rounds.push([await small.resume(), await large.resume()] as const)
  const [command, api] = [await timed(() => listed(large.data)), await timed(await paged(large.data))]
  if (api.events !== command.events)
    throw new BenchFailure(`the pages have ${api.events} events, and the listing ${command.events}`)
  return {
    events,
    newEvents: rounds[0]?.[1].events ?? 0,
    smallMillis: median(rounds.map(([each]) => each.millis)),
    millis: median(rounds.map(([, each]) => each.millis)),
    listMillis: command.millis,
    pagesMillis: api.millis,
  }
}
