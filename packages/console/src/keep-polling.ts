/** Calls `poll` again and again; it answers the milliseconds until the next time. The result ends that. */
export const keepPolling = (poll: (isWatched: () => boolean) => Promise<number>): (() => void) => {
  let isWatched = true
  const loop = async (): Promise<void> => {
    while (isWatched) {
      const pause = await poll(() => isWatched)
      await new Promise((resolve) => setTimeout(resolve, pause))
    }
  }
  void loop()
  return () => {
    isWatched = false
  }
}
