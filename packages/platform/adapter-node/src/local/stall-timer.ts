import type { Socket } from 'node:net'

/** How long a client may pause within a message. The HTTP servers allow the same. */
const STALL_MILLIS_MAX = 30_000

/**
 * Closes a connection whose client stops within a message. Call the result after each chunk, with whether the message is incomplete. The
 * client gets more time while the server does not read.
 */
export const stallTimer = (socket: Socket, millisMax = STALL_MILLIS_MAX): ((isIncomplete: boolean) => void) => {
  let timer: NodeJS.Timeout | undefined
  const expire = (): void => void (socket.isPaused() ? timer?.refresh() : socket.destroy())
  const restart = (isIncomplete: boolean): void => {
    if (timer !== undefined) clearTimeout(timer)
    timer = isIncomplete && !socket.destroyed ? setTimeout(expire, millisMax) : undefined
  }
  socket.once('close', () => restart(false))
  return restart
}
