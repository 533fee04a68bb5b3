/** Does the work again when it was wanted while it was under way. So an older answer never overtakes a newer one. */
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
