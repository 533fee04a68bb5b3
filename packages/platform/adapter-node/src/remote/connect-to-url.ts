import * as http from 'node:http'
import * as https from 'node:https'
import * as E from 'fp-ts/lib/Either.js'
import {
  CALL_PATH,
  CONTROL_METHODS,
  type ControlMethods,
  HEARTBEAT_MILLIS,
  LOCAL_ERROR,
  type LocalClient,
  localClient,
  type LocalError,
  VERSION_HEADER,
} from '@hsmlab/operator-api'
import { CONNECT_MILLIS_MAX, connectFailure, notHsmlab, NOT_RUNNING, SILENT } from './connect-failure.ts'
import { remoteAccess, type RemoteAccess, type RemoteInstance } from './remote-instance.ts'
import { trustOf } from './trust.ts'

type Control = LocalClient<ControlMethods>

/**
 * Heartbeats are counted instead of timed, because this process may be busy for seconds. `hsmlab save` pauses an instance for 10 seconds.
 */
const MISSED_MAX = CONNECT_MILLIS_MAX / HEARTBEAT_MILLIS

/** The releases of one minor version fold logs to the same states, and have the same methods. */
const seriesOf = (version: string): string => version.split('.', 2).join('.')

const refusalOf = (url: URL, own: string, { statusCode, headers }: http.IncomingMessage): LocalError | undefined => {
  const version = headers[VERSION_HEADER]
  if (typeof version !== 'string') return notHsmlab(url, `is not hsmlab's console (HTTP status ${statusCode})`)
  if (statusCode === 401) {
    const message = `hsmlab at ${url.origin} has another token than HSMLAB_API_TOKEN. This command prints it there: hsmlab env --remote`
    return { code: 'Unauthorized', message }
  }
  if (seriesOf(version) !== seriesOf(own)) {
    const message = `hsmlab at ${url.origin} has version ${version}, and this command has ${own}. Install version ${version} here.`
    return { code: 'OtherVersion', message }
  }
  if (statusCode === 200) return undefined
  const fix = url.protocol === 'http:' ? ` Use HSMLAB_URL=https://${url.host}` : ''
  return { code: 'RequestRefused', message: `hsmlab at ${url.origin} refuses with HTTP status ${statusCode}.${fix}` }
}

const endWhenSilent = (request: http.ClientRequest): void => {
  let missed = 0
  const counting = setInterval(() => {
    missed += 1
    if (missed > MISSED_MAX) request.destroy(new Error(SILENT))
  }, HEARTBEAT_MILLIS)
  request.on('response', (response) => response.on('data', () => (missed = 0)))
  request.on('close', () => clearInterval(counting))
}

/** Each call is one HTTP request. The server may keep a request open after its response: see `lastsWhileConnected`. */
const clientOf = ({ url, token }: RemoteAccess, version: string, agent: http.Agent): Control => {
  const headers = { authorization: `Bearer ${token}`, 'content-type': 'application/json' }
  const lost = {
    code: 'ConnectionLost',
    message: `The connection to hsmlab at ${url.origin} is lost: it has ended, or the network has failed. See: hsmlab status`,
  }
  const closed = { code: LOCAL_ERROR.connectionClosed, message: 'the connection is closed' }
  let isClosed = false
  let wasReached = false

  const call: Control['call'] = async (method, params, receive) => {
    if (isClosed) return E.left(closed)
    let failure: LocalError | undefined
    let [isOver, isEndedInOrder] = [false, false]
    const request = (url.protocol === 'https:' ? https : http).request(new URL(CALL_PATH, url), {
      method: 'POST',
      headers,
      agent,
    })
    const peer = localClient(CONTROL_METHODS, {
      send: async (line) => void request.end(line),
      close: () => request.destroy(),
    })
    const end = (): void => {
      isOver = true
      peer.ended()
    }
    request.on('response', (response) => {
      failure = refusalOf(url, version, response)
      if (failure !== undefined) return void request.destroy()
      wasReached = true
      response.on('end', () => (isEndedInOrder = true))
      response.on('data', peer.receive).on('close', end)
    })
    request.on('error', (cause) => (failure ??= connectFailure(url, cause)))
    // Deliver the data that has already arrived first.
    request.on('close', () => setImmediate(end))
    endWhenSilent(request)
    const answer = await peer.call(method, params, receive)
    if (E.isRight(answer) || answer.left.code !== LOCAL_ERROR.connectionClosed || !isOver) return answer
    if (isClosed) return E.left(closed)
    if (isEndedInOrder) return E.left({ ...closed, message: `hsmlab at ${url.origin} has stopped.` })
    return E.left(failure === undefined || (wasReached && failure.code === NOT_RUNNING) ? lost : failure)
  }

  return {
    call,
    close: () => {
      isClosed = true
      agent.destroy()
    },
  }
}

/** Connects to an instance's console port. The token is sent only over loopback, or to a server with a trusted certificate. */
export const connectToUrl = async (remote: RemoteInstance): Promise<E.Either<LocalError, Control>> => {
  const access = remoteAccess(remote)
  if (E.isLeft(access)) return access
  const { url } = access.right
  const trust = await trustOf(url, remote.ca)
  if (E.isLeft(trust)) return trust
  const agent =
    url.protocol === 'https:'
      ? new https.Agent({ keepAlive: true, rejectUnauthorized: true, ...trust.right })
      : new http.Agent({ keepAlive: true })
  const control = clientOf(access.right, remote.version, agent)
  const answer = await control.call('env', {})
  if (E.isRight(answer)) return E.right(control)
  control.close()
  return answer
}
