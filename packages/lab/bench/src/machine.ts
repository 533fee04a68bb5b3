import { readFileSync } from 'node:fs'
import { cpus, loadavg } from 'node:os'
import type { Machine } from './figures.ts'

type Ticks = Readonly<{ stolen: number; all: number }>

/** The processor times of this machine since its start, from /proc/stat (proc_stat(5)). */
const ticksNow = (): Ticks | undefined => {
  try {
    const [line = ''] = readFileSync('/proc/stat', 'latin1').split('\n')
    const [user = 0, nice = 0, system = 0, idle = 0, wait = 0, irq = 0, softIrq = 0, stolen = 0] = line
      .split(/\s+/)
      .slice(1)
      .map(Number)
    return { stolen, all: user + nice + system + idle + wait + irq + softIrq + stolen }
  } catch {
    return undefined
  }
}

const share = (before: Ticks | undefined, after: Ticks | undefined): number | undefined =>
  before === undefined || after === undefined || after.all === before.all
    ? undefined
    : (after.stolen - before.stolen) / (after.all - before.all)

/** Describes this machine. Call it before the first measurement, and the returned function after the last. */
export const watchMachine = (): (() => Machine) => {
  const before = ticksNow()
  const loadBefore = loadavg()[0] ?? Number.NaN
  return () => {
    const stolen = share(before, ticksNow())
    return {
      cores: cpus().length,
      processor: cpus()[0]?.model ?? 'unknown',
      node: process.versions.node,
      loadBefore,
      ...(stolen === undefined ? {} : { stolen }),
    }
  }
}
