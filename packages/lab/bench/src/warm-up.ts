/** V8 optimizes a function after a number of calls, so a warm-up of a fixed time leaves slow calls and slow machines cold. */
const CALLS = 3000
/** Concurrent signatures on a new instance, none of whose code has been optimized yet. */
export const NEW_INSTANCE_CALLS = 30_000
const STEP_MILLIS = 250
/** Slower calls spend their time in OpenSSL or on the disk. */
const MILLIS_MAX = 20_000

/** Makes about `calls` calls that are not measured. `rateOf` calls for `millis`, and resolves to its calls per second. */
export const warmUp = async (rateOf: (millis: number) => Promise<number>, calls = CALLS): Promise<void> => {
  for (let done = 0, millis = 0; done < calls && millis < MILLIS_MAX; millis += STEP_MILLIS) {
    done += ((await rateOf(STEP_MILLIS)) * STEP_MILLIS) / 1000
  }
}
