import { once } from 'node:events'
import { connect, createServer } from 'node:net'
import { createInterface } from 'node:readline'

/**
 * Runs in Node for Windows and relays named pipes to loopback ports. It reads the commands `open PIPE PORT` and `close PIPE` from the given
 * port, and replies to each with one line.
 */

const closers = new Map()

const open = async (pipe, port) => {
  const sockets = []
  const server = createServer((program) => {
    const house = connect({ port: Number(port), host: '127.0.0.1', noDelay: true })
    sockets.push(program, house)
    for (const each of [program, house]) each.on('error', () => undefined)
    program.pipe(house).pipe(program)
  })
  await once(server.listen(pipe), 'listening')
  closers.set(pipe, () => {
    for (const socket of sockets) socket.destroy()
    return once(server.close(), 'close')
  })
}

const control = connect({ port: Number(process.argv[2]), host: '127.0.0.1', noDelay: true })
for await (const line of createInterface({ input: control })) {
  const [order, pipe, port] = line.split(' ')
  await (order === 'open' ? open(pipe, port) : closers.get(pipe)())
  control.write('done\n')
}
