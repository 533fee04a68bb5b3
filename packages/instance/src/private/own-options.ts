import { resolve } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import * as E from 'fp-ts/lib/Either.js'
import { DEFAULT_HOME_REGION } from '@hsmlab/domain/cluster'
import type { StrictMode } from '@hsmlab/ports'
import { readMode } from '../ready-made/facts.ts'
import { readStrictMode } from '../strict-mode.ts'
import type { PrivateOptions } from './host.ts'

/** The options that a test suite has chosen itself. All others are those of the run. */
export type OwnOptions = Partial<PrivateOptions>

const PATHS: ReadonlySet<string> = new Set(['fixturesFile', 'iamFile', 'stateFile', 'sharedFolder', 'keptFolder'])

/** Two instances cannot share these options. */
const UNSHARED = {
  port: 0,
  console: 0,
  listen: undefined,
  sharedFolder: undefined,
  metricsPort: undefined,
  joinAt: undefined,
  nats: { nats: [], natsMonitor: [] },
} as const satisfies OwnOptions

const isSet = ([, value]: readonly [string, unknown]): boolean => value !== undefined

const changed = <A extends object>(wanted: A, base: A): Partial<A> => {
  const absolute = ([name, value]: readonly [string, unknown]): [string, unknown] => [
    name,
    PATHS.has(name) && typeof value === 'string' ? resolve(value) : value,
  ]
  const known = new Map(Object.entries(base).map(absolute))
  const entries = Object.entries(wanted).filter(isSet).map(absolute)
  return Object.fromEntries(entries.filter(([name, value]) => !isDeepStrictEqual(value, known.get(name)))) as Partial<A>
}

const regionsOf = ({ regions = [] }: OwnOptions, fallback: string | undefined): OwnOptions['regions'] => {
  if (regions.length > 0) return regions
  return fallback ? [fallback] : undefined
}

/** An invalid variable is left to the start, which refuses it. */
const strictModeOf = (
  { strict, allowedRules }: OwnOptions,
  environment: OwnOptions['environment'] = {},
): StrictMode => {
  const mode = readStrictMode(environment, { strict, allowedRules })
  const read = E.isRight(mode) ? mode.right : { strict, allowedRules }
  return { strict: read.strict, allowedRules: read.allowedRules?.length ? read.allowedRules : undefined }
}

/**
 * The options of `wanted` that differ from `base`, with absolute paths. The variables of the rules, the mode and the Region count as
 * options if the two environments differ in them. Without a difference, the result is empty.
 */
export const differences = (wanted: OwnOptions, base: OwnOptions): OwnOptions => {
  const { environment = {}, switches: wantedSwitches = {}, origin: _origin, ...others } = wanted
  const variables = changed(environment, base.environment ?? {})
  const { HSMLAB_MODE: mode, HSMLAB_REGION: region } = variables
  const switches = changed(wantedSwitches, base.switches ?? {})
  const effective = {
    ...base,
    requireHit: base.requireHit ?? false,
    regions: regionsOf(base, base.environment?.['HSMLAB_REGION'] || (base.stateFile ? undefined : DEFAULT_HOME_REGION)),
    ...strictModeOf(base, base.environment),
    mode:
      base.mode ?? (base.environment && readMode(base.environment['HSMLAB_MODE'] || (base.stateFile ? '' : 'FIPS'))),
  }
  const chosen = {
    ...others,
    regions: regionsOf(others, region),
    ...strictModeOf(others, variables),
    mode: others.mode ?? (mode ? readMode(mode) : undefined),
  }
  return { ...changed<OwnOptions>(chosen, effective), ...(Object.keys(switches).length > 0 && { switches }) }
}

/** Whether the options describe a starting state of their own, so that the state of the run does not apply. */
export const hasOwnState = ({ empty, mode, hsms, regions, stateFile, fixturesFile, keptFolder }: OwnOptions): boolean =>
  (empty ?? mode ?? hsms ?? regions ?? stateFile ?? fixturesFile ?? keptFolder) !== undefined

/** The options of a further instance of a run. `stateFile`: the saved state of the run's instance. */
export const furtherOptions = (
  run: PrivateOptions,
  own: OwnOptions,
  stateFile: string | undefined,
): PrivateOptions => ({
  ...run,
  ...UNSHARED,
  stateFile,
  // A saved state has the fixtures already.
  fixturesFile:
    run.origin?.isProject === true && (stateFile ?? own.stateFile ?? own.empty) === undefined
      ? run.fixturesFile
      : undefined,
  ...own,
  switches: { ...run.switches, ...own.switches },
})
