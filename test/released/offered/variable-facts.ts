import { filesUnder, packages, read } from '../../support/repository.ts'
import { fact, type Facts } from './facts.ts'

const NAME = String.raw`(?:HSMLAB|CLOUDHSM|DESTINATION_CLOUDHSM)_[A-Z0-9_]*[A-Z0-9]|HSM_(?:USER|PASSWORD)|XDG_CACHE_HOME|NPM_CA_FILE|(?:NODE|NATS)_IMAGE|OTEL_[A-Z_]+`

/** A name as code: a whole string, a member, or a name in a destructuring. A mention in a message or a comment does not match. */
const IN_CODE = new RegExp(
  String.raw`(?<=['"])(?:${NAME})(?=['"])|(?<=\w\.|[{,] |^ +)(?:${NAME})(?=[:,)]| [}=?]|$)`,
  'gm',
)
const IN_COMPOSE = new RegExp(String.raw`(?<=\$\{)(?:${NAME})\b`, 'g')

const isProductSource = (path: string): boolean => /\.(ts|mjs|c|java|py)$/.test(path) && !path.includes('/test/')

const namesIn = (paths: ReadonlyArray<string>, pattern: RegExp): ReadonlySet<string> =>
  new Set(paths.flatMap((path) => read(path).match(pattern) ?? []))

const documentedNames = (): ReadonlySet<string> => {
  const pages = ['README.md', ...filesUnder('docs')].filter((path) => path.endsWith('.md'))
  return namesIn(pages, new RegExp(NAME, 'g'))
}

/**
 * The documented environment variables that the code uses. Many of them need Docker, NATS or another host to have an effect, so this
 * searches the sources.
 */
export const variableFacts = (): Facts => {
  const documented = documentedNames()
  const factsOf = (names: ReadonlySet<string>, claim: string): Facts =>
    [...names.intersection(documented)].map((name) => fact('variable', name, claim))
  return [
    ...factsOf(namesIn(packages.flatMap(filesUnder).filter(isProductSource), IN_CODE), 'used'),
    ...factsOf(namesIn(['docker-compose.yml'], IN_COMPOSE), 'used by Compose'),
  ]
}
