import test from 'ava'
import { decodeTraceContext, encodeTraceContext } from '../../src/index.ts'

const context = { traceId: '0af7651916cd43dd8448eb211c80319c', spanId: 'b7ad6b7169203331' }

test('a trace context round-trips', (t) => {
  t.deepEqual(decodeTraceContext(encodeTraceContext(context)), context)
})

test('a trace context of the wrong length is rejected', (t) => {
  t.is(decodeTraceContext(new Uint8Array(23)), undefined)
})
