import type { HttpHandler, HttpIncoming, HttpRequest, HttpResponse } from '@hsmlab/ports'

async function* chunksOf(bytes: Uint8Array): AsyncGenerator<Uint8Array> {
  if (bytes.length > 0) yield bytes
}

export type Exchange = (
  request: HttpRequest,
) => Promise<Omit<HttpResponse, 'body'> & Readonly<{ body: string; bytes: Uint8Array }>>

/** Sends complete requests to a streaming handler, and buffers the responses. */
export const exchangeWith =
  (handler: HttpHandler<HttpIncoming>): Exchange =>
  async (request) => {
    const { body, ...head } = await handler({ ...request, body: chunksOf(request.body) })
    const chunks: Uint8Array[] = []
    if (typeof body === 'string' || body instanceof Uint8Array) chunks.push(Buffer.from(body))
    else for await (const chunk of body) chunks.push(chunk)
    const bytes = Buffer.concat(chunks)
    return { ...head, body: bytes.toString(), bytes }
  }
