/*
 * Finds the secrets of the user's commands and requests by their names. Reports mask them. A generated scenario refers to them as
 * `${secret:NAME}`, which stands for a variable, so that it still runs.
 */
import { isObject } from '@hsmlab/base'
import { READY_MADE } from '@hsmlab/instance/facts'

type Variables = Readonly<Record<string, string | undefined>>

/** `name`: the variable that holds the value, or that could hold it. */
type Secret = Readonly<{ name: string; value: string }>

const SECRET_WORD =
  /(?:^|_)(?:PIN|[A-Z]*(?:STORE|KEY)PASS|PASS|PWD|PASSPHRASE|CREDENTIALS?|AUTHORIZATION|COOKIE|(?:API|ACCESS|PRIVATE)_?KEY|[A-Z]*(?:PASSWORD|PASSWD|SECRET|TOKEN))\d*(?:_|$)/
/** These names say where a secret is, or how it is used. */
const ABOUT_A_SECRET = /^NO_|_(?:FILE|PATH|DIR|LABEL|ID|ARN|NAME|TYPE|SOURCE|STDIN|ENV|TTL)$/

/** Converts `--api-key`, `apiKey` or `X-Api-Key` to the style of a variable. A shell sets `PWD` itself. */
const variableName = (name: string): string =>
  name
    .replace(/^-D(?=[a-z])|^[\W\d]+/, '')
    .replaceAll(/(?<=[a-z])(?=[A-Z])|\W+/g, '_')
    .toUpperCase()
    .replace(/^PWD$/, 'PASSWORD')

/** `PWD` is the current folder, and the option `--private-key` usually takes a label or a file. */
const isSecretName = (name: string): boolean =>
  SECRET_WORD.test(variableName(name)) &&
  !ABOUT_A_SECRET.test(variableName(name)) &&
  !['PWD', '--private-key'].includes(name)

/** Such a name is as likely to hold a label, an ARN or a file, so its value decides. */
const MAYBE_SECRET = /(?:^|_)(?:KEY|AUTH|PAT)$/
const looksGenerated = (value: string): boolean =>
  /^(?:[\da-f]{32,}$|-----BEGIN [A-Z ]*PRIVATE)/i.test(value) ||
  (/^(?!alias\/|\/)[\w+/=-]{11,}$/.test(value) && [/\d/, /[a-z]/, /[A-Z]/].every((kind) => kind.test(value)))

const isSecret = (name: string, value: string): boolean =>
  isSecretName(name) || (MAYBE_SECRET.test(variableName(name)) && looksGenerated(value))

/** A shorter value could be ordinary text. It is therefore found only in a command, and replaced only as a whole word. */
const LONG = 8
const LENGTH_MIN = 4

/** The manual prints these values: the token's label, the secret access key, and the logins. */
const PUBLISHED = new Set([
  'hsm1',
  'hsmlab',
  ...[READY_MADE.admin, READY_MADE.cryptoUser].flatMap(({ username, password }) => [
    password,
    `${username}:${password}`,
  ]),
])

const VALUE = String.raw`(?=(?:"(?<double>(?:[^"\\]|\\.)*)"|'(?<single>[^']*)'|(?<plain>[^\s"'&;|]+)))`
const SCHEME = '(?:(?:Bearer|Basic) +)?'

/** Each pattern finds a name and its value in a line for the shell, a URL or a body. */
const IN_TEXT = [
  String.raw`(?<![\w.-])(?<name>--?[A-Za-z][\w.-]*)(?:=|[ \t]+(?!-))`,
  String.raw`(?<![\w.-])(?<name>[A-Z][A-Z\d_]*)=`,
  String.raw`(?<=^|[?&;:])(?<name>[A-Za-z][\w.-]*)=`,
  String.raw`"(?<name>[\w.-]+)"\s*:\s*(?=")`,
  String.raw`(?<![\w.-])(?<name>[A-Z][\w-]*): *${SCHEME}`,
  String.raw`(?<![\w.-])(?<name>pass):`,
].map((start) => new RegExp(start + VALUE, 'g'))
const IN_URL = /:\/\/[^\s/:@]*:([^\s/]+)@/g
const USER_IN_URL = /:\/\/([^\s/:@]+)@/g
const LOGIN = /(?<!\S)(?:-u|--user)[ =]["']?[^\s:]+:([^\s"']*[^\s"'\d][^\s"']*)/g
/** The shell replaces such a value, so the text holds no secret. */
const EXPANDED = /^(?:\$[\w({]|`|%\w+%)/

const secretOf = (name: string, value: string): ReadonlyArray<Secret> =>
  isSecret(name, value) && value.length >= LENGTH_MIN ? [{ name: variableName(name), value }] : []

const passwordsIn = (text: string, pattern: RegExp): ReadonlyArray<Secret> =>
  [...text.matchAll(pattern)].flatMap(([, value = '']) => secretOf('LOGIN_PASSWORD', value))

const inText = (text: string): ReadonlyArray<Secret> =>
  [
    ...IN_TEXT.flatMap((pattern) => [...text.matchAll(pattern)]).flatMap(({ groups = {} }) =>
      secretOf(groups['name'] ?? '', groups['double'] ?? groups['single'] ?? groups['plain'] ?? ''),
    ),
    ...passwordsIn(text, IN_URL),
    ...passwordsIn(text, USER_IN_URL).filter(({ value }) => looksGenerated(value)),
    ...passwordsIn(text, LOGIN),
  ].filter(({ value }) => !EXPANDED.test(value))

/** No shell splits the words of a list, so a value is a whole word, or the rest of one. */
const inWords = (words: ReadonlyArray<string>): ReadonlyArray<Secret> =>
  words.flatMap((word, index) => {
    const [before = '', [, name = '', rest = ''] = []] = [words[index - 1], /^([\w.-]+)=(.*)$/s.exec(word) ?? undefined]
    const whole = [
      ...(/^-[\w.-]+$/.test(before) && !/^--\w/.test(word) ? secretOf(before, word) : []),
      ...secretOf(name, rest),
    ]
    return whole.length > 0 ? whole : inText(/^(?:-u|--user)$/.test(before) ? `-u ${word}` : word)
  })

/** The keys of a scenario whose values go to the user's programs. */
const OWN_KEYS = new Set(['command', 'check', 'configure', 'url', 'headers', 'body'])

type Path = ReadonlyArray<string>

/** Rebuilds a scenario, or a part of one, with a change to each command, URL, body and set of headers. */
const mapOwn = (data: unknown, change: (own: unknown, path: Path) => unknown, path: Path = []): unknown => {
  if (OWN_KEYS.has(path.at(-1) ?? '')) return change(data, path)
  if (Array.isArray(data)) return data.map((each, index) => mapOwn(each, change, [...path, String(index)]))
  if (!isObject(data)) return data
  return Object.fromEntries(Object.entries(data).map(([key, each]) => [key, mapOwn(each, change, [...path, key])]))
}

const mapTexts = (own: unknown, change: (text: string) => string): unknown => {
  if (typeof own === 'string') return change(own)
  if (typeof own === 'number') return change(String(own)) === String(own) ? own : change(String(own))
  if (Array.isArray(own)) return own.map((each) => mapTexts(each, change))
  return isObject(own)
    ? Object.fromEntries(Object.entries(own).map(([key, each]) => [key, mapTexts(each, change)]))
    : own
}

const inOwn = (own: unknown): ReadonlyArray<Secret> => {
  if (Array.isArray(own)) return inWords(own.map(String))
  if (!isObject(own)) return typeof own === 'string' ? inText(own) : []
  return Object.entries(own).flatMap(([name, value]) => secretOf(name, String(value).replace(new RegExp(SCHEME), '')))
}

/**
 * The secrets among `variables`, and those in the commands and requests of `described`, which is a scenario or any part of one.
 * Variables come first, and longer values before shorter ones.
 */
export const secretsIn = (variables: Variables, described: unknown): ReadonlyArray<Secret> => {
  const owns: unknown[] = []
  mapOwn(described, (own) => owns.push(own))
  const written = owns.flatMap(inOwn)
  const isUsed = (value: string): boolean =>
    written.some((each) => each.value === value) || (/\d/.test(value) && owns.flat().map(String).includes(value))
  const ofVariables = Object.entries(variables).flatMap(([name, value = '']) => [
    ...(value.length >= LONG || isUsed(value) ? secretOf(name, value).map(() => ({ name, value })) : []),
    ...passwordsIn(value, IN_URL).filter((each) => each.value.length >= LONG),
  ])
  return [...ofVariables, ...written]
    .filter(({ value }) => !PUBLISHED.has(value))
    .toSorted((one, other) => other.value.length - one.value.length)
}

/** Replaces the values in the order of the list, and never reads a replacement again. A long value would not fit into a regular expression. */
const replacer =
  (values: ReadonlyArray<string>, by: (value: string) => string) =>
  (text: string): string => {
    const [value, ...later] = values.filter((each) => text.includes(each))
    if (value === undefined) return text
    const parts = text.split(
      value.length >= LONG ? value : new RegExp(`(?<![A-Za-z\\d])${RegExp.escape(value)}(?![A-Za-z\\d])`),
    )
    return parts.map(replacer(later, by)).join(parts.length > 1 ? by(value) : '')
  }

/** A value as a shell line, YAML, JSON and a URL write it. Output is masked line by line, and a PIN has the form `user:password`. */
const spellingsOf = (value: string): ReadonlyArray<string> => [
  value,
  value.replaceAll("'", String.raw`'\''`),
  value.replaceAll("'", "''"),
  JSON.stringify(value).slice(1, -1),
  encodeURIComponent(value.toWellFormed()),
  ...[...value.split(/\r?\n/), value.slice(value.indexOf(':') + 1)].filter((part) => part.length >= LONG),
]

/** Returns the function that hides these values in a text. */
export const masker = (values: ReadonlyArray<string>): ((text: string) => string) =>
  replacer(
    [...new Set(values.filter(Boolean).flatMap(spellingsOf))].toSorted((one, other) => other.length - one.length),
    () => '****',
  )

/** Replaces each secret in the commands and requests of `data` with a reference to a variable. */
export const withoutSecrets = <A>(data: A, variables: Variables): A => {
  const secrets = secretsIn(variables, data)
  const names = new Map<string, string>()
  const nameOf = (value: string): string => {
    const { name: base = '' } = secrets.find((each) => each.value === value) ?? {}
    const isTaken = (name: string): boolean =>
      (variables[name] ?? value) !== value || names.values().some((each) => each === name)
    let name = base
    for (let count = 2; isTaken(name); count += 1) name = `${base}_${count}`
    names.set(value, name)
    return name
  }
  const replace = replacer(
    secrets.map(({ value }) => value),
    (value) => `\${secret:${names.get(value) ?? nameOf(value)}}`,
  )
  return mapOwn(data, (own) => mapTexts(own, replace)) as A
}

type WithSecrets = Readonly<{ data: unknown; mistakes: ReadonlyArray<Readonly<{ path: Path; message: string }>> }>

/** Replaces each reference in the commands and requests of `data` with the value of its variable. */
export const withSecrets = (data: unknown, variables: Variables): WithSecrets => {
  const mistakes: WithSecrets['mistakes'][number][] = []
  const valueAt = (path: Path) => (reference: string, name: string) => {
    const value = variables[name] ?? ''
    if (value === '')
      mistakes.push({
        path,
        message: `${reference} stands for the variable ${name}, which is not set. Export it with the secret's value`,
      })
    else if (!isSecret(name, value))
      mistakes.push({
        path,
        message: `${reference} would not be masked. Use a variable with PIN, PASSWORD, SECRET or TOKEN in its name`,
      })
    return value
  }
  const resolve = (own: unknown, path: Path): unknown =>
    mapTexts(own, (text) => text.replaceAll(/\$\{secret:(\w+)\}/g, valueAt(path)))
  return { data: mapOwn(data, resolve), mistakes }
}
