import { unlessThrown } from '@hsmlab/base'
import type { HttpHead } from '@hsmlab/ports'
import type { S3Signature } from './read-signature.ts'

/** "UriEncode" of "Signature Calculations for the Authorization Header". */
const encoded = (text: string): string =>
  encodeURIComponent(text).replace(/[!'()*]/g, (sign) => `%${sign.charCodeAt(0).toString(16).toUpperCase()}`)

const again = (text: string): string => unlessThrown(() => encoded(decodeURIComponent(text))) ?? text

const compare = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0)

type Pair = readonly [name: string, value: string]

const queryOf = (text: string, write: (part: string) => string): string =>
  text
    .split('&')
    .filter((part) => part !== '' && !part.startsWith('X-Amz-Signature='))
    .map((part): Pair => {
      const [name = '', value = ''] = part.split(/=(.*)/s, 2)
      return [write(name), write(value)]
    })
    .sort(([a, x], [b, y]) => compare(a, b) || compare(x, y))
    .map(([name, value]) => `${name}=${value}`)
    .join('&')

/** Each path segment is encoded separately. Slashes are preserved, including encoded slashes in a key. */
const pathsOf = (path: string): ReadonlyArray<string> => {
  const parts = path.split('/').map(again).join('/')
  return path === parts ? [path] : [parts, path]
}

const queriesOf = (query: string): ReadonlyArray<string> => {
  const usual = queryOf(query, (part) => again(part.replace(/\+/g, '%20')))
  const asSent = queryOf(query, (part) => part)
  return usual === asSent ? [usual] : [usual, asSent]
}

const headerLines = ({ headers }: HttpHead, names: ReadonlyArray<string>): string =>
  names.map((name) => `${name}:${(headers[name] ?? '').trim().replace(/ +/g, ' ')}\n`).join('')

/**
 * The canonical requests that a client may have signed. SDKs encode paths and queries as AWS documents; curl signs them as it sends them.
 * Both forms cover every byte of the request.
 */
export const canonicalRequests = (head: HttpHead, { signedHeaders, payload }: S3Signature): ReadonlyArray<string> => {
  const headers = headerLines(head, signedHeaders)
  return pathsOf(head.path).flatMap((path) =>
    queriesOf(head.query ?? '').map((query) =>
      [head.method, path, query, headers, signedHeaders.join(';'), payload].join('\n'),
    ),
  )
}
