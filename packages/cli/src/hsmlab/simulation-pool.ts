import { type ChildProcess, fork } from 'node:child_process'
import type { RunSeed, SeedOptions, SeedReport } from '@hsmlab/simulation'

export type SeedQuestion = Readonly<{ seed: number; options: SeedOptions }>

/**
 * Options for Node. All cores run histories, so garbage collection and compilation on other threads would only slow
 * them down.
 */
const NODE_OPTIONS = [
  '--single-threaded-gc',
  // In MiB. With less memory for short-lived objects, collecting them takes a tenth of the time.
  '--max-semi-space-size=64',
  // A history runs a lot of code only briefly, so compiling large inlined functions costs more than it saves.
  '--max-inlined-bytecode-size-cumulative=250',
]

/** Processes that simulate histories. Each runs one seed at a time. */
export interface SimulationPool {
  /** Runs one seed. There must be no more concurrent calls than processes. Rejects if the process crashes. */
  readonly runSeed: RunSeed
  readonly close: () => void
}

const runOn = (worker: ChildProcess, question: SeedQuestion): Promise<SeedReport> =>
  new Promise((resolve, reject) => {
    const exited = (code: number | null): void =>
      reject(new Error(`the process ended with ${code} over seed ${question.seed}`))
    worker.once('message', (report: SeedReport) => {
      worker.off('error', reject).off('exit', exited)
      resolve(report)
    })
    worker.once('error', reject).once('exit', exited)
    worker.send(question)
  })

/** Detached from the terminal, so that Ctrl-C does not stop histories in progress. */
const startWorker = (): ChildProcess =>
  fork(
    new URL(import.meta.url.endsWith('.ts') ? './simulation-worker.ts' : './simulation-worker.js', import.meta.url),
    {
      execArgv: NODE_OPTIONS,
      serialization: 'advanced',
      detached: true,
    },
  )

export const simulationPool = (size: number): SimulationPool => {
  const workers = new Set(Array.from({ length: size }, startWorker))
  const idle = [...workers]
  /** Replaces a process that crashed. */
  const replace = (dead: ChildProcess): ChildProcess => {
    dead.kill()
    workers.delete(dead)
    const fresh = startWorker()
    workers.add(fresh)
    return fresh
  }
  return {
    runSeed: async (seed, options) => {
      const worker = idle.pop()
      if (worker === undefined) throw new Error('every process is at work')
      try {
        const report = await runOn(worker, { seed, options })
        idle.push(worker)
        return report
      } catch (cause) {
        idle.push(replace(worker))
        throw cause
      }
    },
    close: () => {
      for (const worker of workers) worker.kill()
    },
  }
}
