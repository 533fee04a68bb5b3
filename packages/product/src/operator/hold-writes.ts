import { existsSync } from 'node:fs'
import { instancePaths, isRunning, runningChildrenOf, system } from '@hsmlab/adapter-node/local'

/** Clients give up on a product that is silent for longer. */
const HOLD_MILLIS_MAX = 10_000
const LOOK_MILLIS = 2

/** Stops each process before its children are listed, so that it starts no more. Paused services stay as they are. */
const stopDescendants = (parent: number, spared: number): ReadonlyArray<number> =>
  runningChildrenOf(parent)
    .filter((pid) => pid !== spared)
    .flatMap((pid) => {
      system.processes.signal(pid, 'SIGSTOP')
      return [pid, ...stopDescendants(pid, spared)]
    })

/**
 * Keeps the whole product from writing while process `pid` runs and has its hold file in the data folder: this thread
 * sleeps, and services and database servers are stopped. Calls of clients wait meanwhile.
 */
export const holdWrites = (root: string, pid: number): void => {
  const path = instancePaths(root).hold(pid)
  const deadline = performance.now() + HOLD_MILLIS_MAX
  const isWanted = (): boolean => existsSync(path) && isRunning(pid) && performance.now() < deadline
  if (!isWanted()) return
  const stopped = stopDescendants(process.pid, pid)
  const never = new Int32Array(new SharedArrayBuffer(4))
  while (isWanted()) Atomics.wait(never, 0, 0, LOOK_MILLIS)
  for (const each of stopped) system.processes.signal(each, 'SIGCONT')
}
