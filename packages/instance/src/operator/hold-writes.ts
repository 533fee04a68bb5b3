import { existsSync } from 'node:fs'
import { instancePaths, isRunning, runningChildrenOf, system } from '@hsmlab/adapter-node/local'

/** Clients time out if the instance is unresponsive for longer. */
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
 * Blocks all writes of the instance while process `pid` runs and its hold file exists in the data folder. This thread sleeps, and services
 * and database servers are suspended. Client calls wait meanwhile.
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
