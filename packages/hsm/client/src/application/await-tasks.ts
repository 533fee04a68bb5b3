import { notifyWaiters, waitUntil } from '../cluster/waiters.ts'
import type { Cluster, HsmSession } from '../state.ts'

export type Task = Readonly<{ hsmSession: HsmSession; ended: Promise<unknown> }>

/** Waits for all `tasks`, except those on HSMs for which `maySkip` is true. Skipped tasks continue in the background. */
export const awaitTasks = async (
  cluster: Cluster,
  tasks: ReadonlyArray<Task>,
  maySkip: (hsmSession: HsmSession) => boolean,
): Promise<void> => {
  const open = new Set(tasks)
  const follow = async (task: Task): Promise<void> => {
    await task.ended
    open.delete(task)
    notifyWaiters(cluster)
  }
  for (const task of tasks) void follow(task)
  await waitUntil(cluster, () => [...open].every(({ hsmSession }) => maySkip(hsmSession)), Infinity)
}

export const isSilent = ({ link }: HsmSession): boolean => !link.alive
