import { readdirSync, readFileSync } from 'node:fs'
import { unlessThrown } from '@hsmlab/base'

/** Returns an empty text if the process or thread has exited. */
const read = (path: string): string => unlessThrown(() => readFileSync(`/proc/${path}`, 'latin1')) ?? ''
const list = (path: string): ReadonlyArray<string> => unlessThrown(() => readdirSync(`/proc/${path}`)) ?? []

/** The time that all threads of these processes have run, in microseconds. Linux counts it in `schedstat`, in nanoseconds. */
export const processorMicros = (pids: ReadonlyArray<number>): number =>
  pids
    .flatMap((pid) => list(`${pid}/task`).map((thread) => read(`${pid}/task/${thread}/schedstat`)))
    .reduce((sum, line) => sum + Number(line.split(' ')[0]) / 1000, 0)

/** The processes of one service, such as `hsm-node`, that `parent` has started. */
export const servicePids = (parent: number, service: string): ReadonlyArray<number> =>
  list('')
    .filter((pid) => /^\d+$/.test(pid) && read(`${pid}/status`).includes(`\nPPid:\t${parent}\n`))
    .filter((pid) => read(`${pid}/cmdline`).includes(`/services/${service}/`))
    .map(Number)
