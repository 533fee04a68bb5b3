import { simulateSeed } from '@hsmlab/simulation'
import type { SeedQuestion } from './simulation-pool.ts'

/** A worker process of `simulate`. It runs each seed that it receives. */
process.on('message', ({ seed, options }: SeedQuestion) => {
  // If the parent has exited, the closed IPC channel also lets this process exit.
  void simulateSeed(seed, options).then((report) => process.send?.(report, undefined, undefined, () => undefined))
})
