import { readFileSync } from 'node:fs'
import { connect } from 'node:net'
import { join } from 'node:path'
import { createInterface } from 'node:readline'

/**
 * The health check for images that have neither bash nor wget (see healthcheck.sh), and for users' commands that name this file.
 * For a single service, asks its socket (HSMLAB_HEALTH_SOCKET) whether it is connected to the bus. For a whole
 * instance, requests `/health` from the AWS endpoint.
 */

const LIMIT_MILLIS = 20_000

const end = (why) => {
  if (why !== undefined) process.stdout.write(`${why}\n`)
  process.exit(why === undefined ? 0 : 1)
}
setTimeout(() => end('no answer'), LIMIT_MILLIS)

const askService = async (path) => {
  const socket = connect(path)
  socket.once('error', (error) => end(error.message))
  socket.write(`${JSON.stringify({ id: 1, method: 'health', params: {} })}\n`)
  for await (const line of createInterface(socket)) {
    const { error, result } = JSON.parse(line)
    if (error !== undefined) end(error.message)
    if (result !== undefined) end(result.connected === false ? 'not connected to NATS' : undefined)
  }
  end('the socket was closed')
}

const askInstance = async (folder) => {
  const { endpoint } = JSON.parse(readFileSync(join(folder, 'instance.json'), 'utf8'))
  const answer = await fetch(`${endpoint}/health`)
  end(answer.status === 503 ? await answer.text() : undefined)
}

if (process.env.HSMLAB_HEALTH_SOCKET) await askService(process.env.HSMLAB_HEALTH_SOCKET)
else
  await askInstance(process.env.HSMLAB_DATA).catch((error) =>
    end(error.code === 'ENOENT' ? 'not ready yet' : error.message),
  )
