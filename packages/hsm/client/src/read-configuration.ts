import * as E from 'fp-ts/lib/Either.js'
import { closest, isObject } from '@hsmlab/base'
import type { FileProblem } from '@hsmlab/user-files'
import { type JsonFile, misfitOf, readJson } from '@hsmlab/user-files/json'
import { ClientConfiguration, HSM_PORT, SETTINGS } from './configuration.ts'

/** The settings of a file, and warnings about unknown settings, which have no effect. */
export type ReadConfiguration = Readonly<{
  configuration: ClientConfiguration
  unknown: ReadonlyArray<FileProblem>
}>

type Path = ReadonlyArray<string>

/** The path of a setting, with `*` for any cluster: `clusters.*.cluster`. */
const placeOf = (path: Path): string => path.map((step) => (/^\d+$/.test(step) ? '*' : step)).join('.')

const hintFor = (name: string, known: ReadonlyArray<string>): string => {
  const host = Object.entries(SETTINGS).find(([, names]) => names.includes(name))?.[0]
  if (host !== undefined) return `it belongs in ${host === '' ? 'the outermost object' : host}`
  const near = closest(name, known)
  return near === undefined ? 'it has no effect' : `did you mean ${near}?`
}

const unknownIn = (value: unknown, path: Path, lineAt: JsonFile['lineAt']): ReadonlyArray<FileProblem> => {
  if (!isObject(value) && !Array.isArray(value)) return []
  const known = SETTINGS[placeOf(path)]
  return Object.entries(value).flatMap(([name, own]) => {
    const here = [...path, name]
    if (known === undefined || known.includes(name)) return unknownIn(own, here, lineAt)
    return [{ line: lineAt(here), message: `there is no setting ${name}: ${hintFor(name, known)}` }]
  })
}

/** Applies `change` to an object, without its null members. Other values are left for the codec to refuse. */
const inObject = (value: unknown, change: (object: Readonly<Record<string, unknown>>) => object): unknown =>
  isObject(value) ? change(Object.fromEntries(Object.entries(value).filter(([, own]) => own !== null))) : value

const inEach = (value: unknown, change: (one: unknown) => unknown): unknown =>
  Array.isArray(value) ? value.map(change) : value

/** Fills in omitted members with the defaults of AWS's tools. */
const completed = (value: unknown, hsmCaFile: string): unknown => {
  const server = (one: unknown): unknown => inObject(one, (given) => ({ port: HSM_PORT, enable: true, ...given }))
  const cluster = (one: unknown): unknown =>
    inObject(one, ({ hsm_ca_file = hsmCaFile, servers = [], options = {}, ...given }) => ({
      hsm_ca_file,
      servers: inEach(servers, server),
      ...given,
      options: inObject(options, (own) => own),
    }))
  const entry = (one: unknown): unknown =>
    inObject(one, ({ type = 'hsm1', cluster: own = {}, ...given }) => ({ type, cluster: cluster(own), ...given }))
  return inObject(value, ({ clusters = [], logging = {}, ...given }) => ({
    clusters: inEach(clusters, entry),
    logging: inObject(logging, (own) => own),
    ...given,
  }))
}

/** The CA certificate's file, next to `etc` in a data folder. */
const HSM_CA_FILE = 'customerCA.crt'

/**
 * Reads `cloudhsm-pkcs11.cfg` or `cloudhsm-cli.cfg`, or returns its first error. Only a server's hostname is required. Unknown settings are
 * kept, because AWS's tools may have unpublished ones.
 */
export const readClientConfiguration = (
  text: string,
  hsmCaFile = HSM_CA_FILE,
): E.Either<FileProblem, ReadConfiguration> => {
  const json = readJson(text)
  if (E.isLeft(json)) return json
  const { value, lineAt } = json.right
  const decoded = ClientConfiguration.decode(completed(value, hsmCaFile))
  if (E.isRight(decoded)) return E.right({ configuration: decoded.right, unknown: unknownIn(value, [], lineAt) })
  return E.left(misfitOf(decoded.left, lineAt))
}
