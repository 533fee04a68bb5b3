import { utf8Text } from '@hsmlab/base'
import { readQuery } from './query-string.ts'

/** Form parameters as a tree: `Filter.1.Name=vpc-id` is the text `vpc-id` at the path `Filter`, `1`, `Name`. */
export type Form = Readonly<{ text?: string | undefined; below: ReadonlyMap<string, Form> }>

type FormNode = { text?: string; readonly below: Map<string, FormNode> }

/** Enough for the largest PutMetricData request. */
const PARAMETERS_MAX = 100_000
const DEPTH_MAX = 20

/** Reads `application/x-www-form-urlencoded` text: a body or a query string. */
const readForm = (text: string): Form => {
  const root: FormNode = { below: new Map() }
  for (const [name, value] of readQuery(text.split('&', PARAMETERS_MAX).join('&'))) {
    let place = root
    for (const part of name.split('.', DEPTH_MAX)) {
      const next = place.below.getOrInsertComputed(part, () => ({ below: new Map() }))
      place = next
    }
    place.text = value
  }
  return root
}

export const textAt = (form: Form, name: string): string | undefined => form.below.get(name)?.text

const FORM = 'application/x-www-form-urlencoded'

type FormRequest = Readonly<{
  method: string
  query?: string
  headers: Readonly<Record<string, string | undefined>>
  body?: Uint8Array | undefined
}>

export const isForm = ({ method, headers }: Pick<FormRequest, 'method' | 'headers'>): boolean =>
  method === 'POST' && (headers['content-type'] ?? '').toLowerCase().startsWith(FORM)

/**
 * The parameters of a query-protocol request, from the body or from the query string of a presigned URL. Returns `undefined` if there is no
 * `Action`, which means another protocol.
 */
export const formOf = (request: FormRequest): Form | undefined => {
  const { query = '', body = new Uint8Array(0) } = request
  if (!isForm(request) && !/(^|&)Action=/.test(query)) return undefined
  const form = readForm(isForm(request) && body.length > 0 ? (utf8Text(body) ?? '') : query)
  return textAt(form, 'Action') === undefined ? undefined : form
}
