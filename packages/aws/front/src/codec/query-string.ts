/** Names and values in request order. A name may be repeated. */
export type Parameters = Iterable<readonly [name: string, value: string]> &
  Readonly<{
    has: (name: string) => boolean
    get: (name: string) => string | null
    getAll: (name: string) => ReadonlyArray<string>
  }>

// Every runtime has this class, but this package is compiled without the types of any runtime.
declare const URLSearchParams: new (text: string) => Parameters

/** Reads `application/x-www-form-urlencoded` text (URL Standard): a query string, or a form in a body. */
export const readQuery = (text = ''): Parameters => new URLSearchParams(text)
