let waiting: Array<() => void> = []

const sendAll = (): void => {
  const due = waiting
  waiting = []
  for (const send of due) send()
}

/** Calls `send` after the event loop has read its sockets. All senders run together, so the NATS client needs only one write. */
export const afterInput = (send: () => void): void => {
  if (waiting.push(send) === 1) setImmediate(sendAll)
}
