/** A semaphore: runs at most `most` tasks at a time, and queues the others in arrival order. */
export const turns = (most: number): (<A>(task: () => Promise<A>) => Promise<A>) => {
  const waiting: Array<() => void> = []
  let underWay = 0
  return async (task) => {
    if (underWay >= most) await new Promise<void>((resolve) => waiting.push(resolve))
    else underWay += 1
    try {
      return await task()
    } finally {
      const next = waiting.shift()
      // The next queued task takes over the slot.
      if (next === undefined) underWay -= 1
      else next()
    }
  }
}
