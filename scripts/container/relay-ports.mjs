import { connect, createServer } from 'node:net'

/** Forwards a range of TCP ports to the same ports of another container. Arguments: HOST FIRST LAST. */

const [host, first, last] = process.argv.slice(2)

for (let port = Number(first); port <= Number(last); port += 1) {
  createServer({ noDelay: true }, (client) => {
    const server = connect({ host, port, noDelay: true })
    client.on('error', () => server.destroy())
    server.on('error', () => client.destroy())
    client.pipe(server).pipe(client)
  }).listen(port, '0.0.0.0')
}

// The first process of a container ignores signals without a handler.
process.on('SIGTERM', () => process.exit())
