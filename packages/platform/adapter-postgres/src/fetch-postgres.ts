import { execFile } from 'node:child_process'
import { existsSync, mkdirSync, readdirSync, writeFileSync } from 'node:fs'
import { rm } from 'node:fs/promises'
import { homedir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import * as E from 'fp-ts/lib/Either.js'
import type { HasLogger } from '@hsmlab/ports'
import { type AsyncResult, failed } from './failed.ts'
import { type Installation, installationsIn } from './find-postgres.ts'
import { listenAddress } from './listen-address.ts'

const FETCH_MILLIS_MAX = 600_000
const OUTPUT_BYTES_MAX = 1 << 26
/** Marks a complete installation. The programs contain their install path, so the folder cannot be built elsewhere and renamed. */
const COMPLETE = 'hsmlab-complete'

/** The cache for conda-forge downloads. Under root, postgres runs as another user, who needs access to this folder. */
const cacheFolder = (environment = process.env): string => {
  if (process.getuid?.() === 0) return '/var/cache/hsmlab/postgresql'
  return join(environment['XDG_CACHE_HOME'] || join(homedir(), '.cache'), 'hsmlab', 'postgresql')
}

export const fetchedPostgres = async (): Promise<ReadonlyArray<Installation>> => {
  const cache = cacheFolder()
  const folders = existsSync(cache) ? readdirSync(cache).map((name) => join(cache, name)) : []
  return installationsIn(folders.filter((path) => existsSync(join(path, COMPLETE))).map((path) => join(path, 'bin')))
}

const isThere = async (program: string): Promise<boolean> =>
  promisify(execFile)(program, ['--version']).then(
    () => true,
    () => false,
  )

/** Finds the program that downloads PostgreSQL. Left: a hint for the user. */
export const findFetcher = async (major: number): AsyncResult<string> => {
  for (const program of ['micromamba', 'conda']) if (await isThere(program)) return E.right(program)
  if (listenAddress() !== undefined) {
    return failed(
      `PostgreSQL ${major} is not installed. In docker compose, one version comes with: docker compose --profile postgres up --detach`,
    )
  }
  return failed(
    `PostgreSQL ${major} is not installed. Install it (Debian: apt-get install postgresql), or name the folder of its programs in HSMLAB_POSTGRES and start hsmlab again, or install micromamba, by which hsmlab fetches it.`,
  )
}

/** Fetches conda-forge's build of a major version. */
export const fetchPostgres = async (
  { logger }: HasLogger,
  major: number,
  signal: AbortSignal,
): AsyncResult<Installation> => {
  const fetcher = await findFetcher(major)
  if (E.isLeft(fetcher)) return fetcher
  const program = fetcher.right
  const folder = join(cacheFolder(), `${major}-${Date.now()}-${process.pid}`)
  logger.log('info', 'databases: fetching PostgreSQL from conda-forge, which takes a minute', {
    major,
    folder,
    program,
  })
  try {
    mkdirSync(cacheFolder(), { recursive: true })
    const args = ['create', '--yes', '--quiet', '--prefix', folder, '--override-channels', '--channel', 'conda-forge']
    const options = { timeout: FETCH_MILLIS_MAX, maxBuffer: OUTPUT_BYTES_MAX, signal }
    await promisify(execFile)(program, [...args, `postgresql=${major}`], options)
    writeFileSync(join(folder, COMPLETE), '')
  } catch (cause) {
    await rm(folder, { recursive: true, force: true })
    const why = String((cause as { stderr?: string }).stderr ?? cause).trim()
    return failed(`${program} could not fetch PostgreSQL ${major} from conda-forge: ${why.split('\n').at(-1) ?? ''}`)
  }
  const [found] = await installationsIn([join(folder, 'bin')])
  if (found === undefined) return failed(`What ${program} fetched into ${folder} does not run here.`)
  logger.log('info', 'databases: fetched PostgreSQL', { version: found.version })
  return E.right(found)
}
