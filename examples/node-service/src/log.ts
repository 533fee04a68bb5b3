import { AsyncLocalStorage } from 'node:async_hooks'

/** The request that is being served. Each log line gets these members, so a use of a key names its cause. */
export const currentRequest = new AsyncLocalStorage<Readonly<{ requestId: string; route: string; client: string }>>()

export function log(event: string, details: object = {}): void {
  console.log(JSON.stringify({ time: new Date(), event, ...currentRequest.getStore(), ...details }))
}
