import type { Unsubscribe } from '@hsmlab/ports'

/** A set of listeners in which the same function can be registered more than once. */
export const listenersOf = <Value>() => {
  const listeners = new Map<symbol, (value: Value) => void>()
  return {
    add: (listener: (value: Value) => void): Unsubscribe => {
      const key = Symbol('listener')
      listeners.set(key, listener)
      return () => void listeners.delete(key)
    },
    emit: (value: Value): void => {
      for (const listener of listeners.values()) listener(value)
    },
  }
}
