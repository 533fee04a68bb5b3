/** Runs `work` serially. A call during a run schedules one more run, so an older response never overwrites a newer one. */
export const inTurns = (work: () => Promise<void>): (() => void) => {
  let isBusy = false
  let isWanted = false
  const run = async (): Promise<void> => {
    isBusy = true
    while (isWanted) {
      isWanted = false
      await work()
    }
    isBusy = false
  }
  return () => {
    isWanted = true
    if (!isBusy) void run()
  }
}
