import * as E from 'fp-ts/lib/Either.js'
import { LOCAL_ERROR, type LocalClient, type LocalError, type LocalMethods } from '@hsmlab/operator-api'

/** A client that connects at its first call, and again after the connection was lost. `onLost` reports a loss during a call. */
export const reconnecting = <Methods extends LocalMethods>(
  connect: () => Promise<E.Either<LocalError, LocalClient<Methods>>>,
  onLost: () => void,
): LocalClient<Methods> => {
  let connected: LocalClient<Methods> | undefined
  return {
    call: async (method, params, receive) => {
      // A reset or a restart between two commands does not fail the second one.
      if (connected?.hasEnded?.() === true) connected = undefined
      if (connected === undefined) {
        const client = await connect()
        if (E.isLeft(client)) return client
        connected = client.right
      }
      const answer = await connected.call(method, params, receive)
      if (E.isLeft(answer) && answer.left.code === LOCAL_ERROR.connectionClosed) {
        connected = undefined
        onLost()
        return E.left({ code: answer.left.code, message: 'The connection to hsmlab was lost' })
      }
      return answer
    },
    hasEnded: () => connected?.hasEnded?.() === true,
    close: () => connected?.close(),
  }
}
