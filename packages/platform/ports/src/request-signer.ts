/** An HTTP request to an AWS API, and the key that signs it. `headers` are exactly the headers that the signature covers. */
export type SignedRequest = Readonly<{
  method: string
  path: string
  /** The raw query string, without the question mark. */
  query?: string | undefined
  headers: Readonly<Record<string, string>>
  body: Uint8Array
  /** `YYYYMMDDTHHMMSSZ`. */
  date: string
  region: string
  service: string
  accessKeyId: string
  secretAccessKey: string
}>

/** The signature of a request: 64 hex digits (AWS Signature Version 4). */
export type RequestSigner = (request: SignedRequest) => Promise<string>
