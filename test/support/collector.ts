import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import type { Owner } from './instance.ts'

type Attribute = Readonly<{ key: string; value: Readonly<{ stringValue?: string }> }>
type Span = Readonly<{ name: string; traceId: string; spanId: string; parentSpanId?: string }>
/** The fields of ExportTraceServiceRequest that tests read. */
type Export = Readonly<{
  resourceSpans: ReadonlyArray<
    Readonly<{
      resource: Readonly<{ attributes: ReadonlyArray<Attribute> }>
      scopeSpans: ReadonlyArray<Readonly<{ spans: ReadonlyArray<Span> }>>
    }>
  >
}>

export type CollectedSpan = Span & Readonly<{ service: string }>
export type Collector = Readonly<{ url: string; spans: ReadonlyArray<CollectedSpan> }>

const spansIn = ({ resourceSpans }: Export): ReadonlyArray<CollectedSpan> =>
  resourceSpans.flatMap(({ resource, scopeSpans }) => {
    const service = resource.attributes.find(({ key }) => key === 'service.name')?.value.stringValue ?? ''
    return scopeSpans.flatMap(({ spans }) => spans.map((span) => ({ ...span, service })))
  })

/** Starts an OpenTelemetry collector that accepts traces as OTLP JSON over HTTP. */
export const startCollector = async (t: Owner): Promise<Collector> => {
  const spans: CollectedSpan[] = []
  const server = createServer((request, response) => {
    const chunks: Buffer[] = []
    request.on('data', (chunk: Buffer) => chunks.push(chunk))
    request.on('end', () => {
      if (request.url === '/v1/traces') spans.push(...spansIn(JSON.parse(Buffer.concat(chunks).toString()) as Export))
      response.setHeader('content-type', 'application/json').end('{}')
    })
  })
  server.listen(0, '127.0.0.1')
  await once(server, 'listening')
  t.teardown(() => server.close())
  return { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, spans }
}
