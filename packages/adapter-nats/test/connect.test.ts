import { once } from 'node:events'
import { type AddressInfo, createServer, type Socket } from 'node:net'
import test from 'ava'
import { connect } from '../src/connect.ts'

const STAGES = {
  'the greeting': { greeting: '', tls: undefined },
  'the TLS handshake after the greeting': { greeting: 'INFO {"tls_required":true,"proto":1}\r\n', tls: {} },
  'a TLS handshake that comes first': { greeting: '', tls: { handshakeFirst: true } },
  'the answer to its login': { greeting: 'INFO {"proto":1,"version":"2.11.0"}\r\n', tls: undefined },
}

for (const [stage, { greeting, tls }] of Object.entries(STAGES)) {
  test(`a dial that times out while it waits for ${stage} closes its socket`, async (t) => {
    t.timeout(60_000)
    const server = createServer().listen(0, '127.0.0.1')
    t.teardown(() => server.close())
    await once(server, 'listening')
    const { port } = server.address() as AddressInfo
    const dialing = t.throwsAsync(connect({ servers: `127.0.0.1:${port}`, timeout: 1000, ...(tls && { tls }) }))
    const [socket] = (await once(server, 'connection')) as [Socket]
    t.teardown(() => socket.destroy())
    socket.resume().write(greeting)
    await once(socket, 'close')
    t.like(await dialing, { code: 'TIMEOUT' })
  })
}
