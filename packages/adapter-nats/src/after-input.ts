let waiting: Array<() => void> = []

const sendAll = (): void => {
  const due = waiting
  waiting = []
  for (const send of due) send()
}

/** Calls back when the event loop has read its sockets. All senders run in one go, so the NATS client makes one write for them. */
export const afterInput = (send: () => void): void => {
  if (waiting.push(send) === 1) setImmediate(sendAll)
}
