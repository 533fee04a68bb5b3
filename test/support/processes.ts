import { readdir, readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { until } from './until.ts'

/** Returns an empty string if the process has exited in the meantime. */
const about = (pid: number, what: string): Promise<string> =>
  readFile(join('/proc', String(pid), what), 'utf8').catch(() => '')

/** proc(5): `pid (name) state ppid …`. The name may contain any character. */
const parentOf = (stat: string): number => Number(/^.*\) \S (\d+) /s.exec(stat)?.[1] ?? NaN)

const SERVICE = /\/services\/([a-z-]+)\/dist\/bundle\/main\.js\0/
const ZONE = /(?:^|\0)HSMLAB_ZONE=([^\0]+)/

/** The command lines of the children of a process, by process id. */
export const childrenOf = async (parent: number | undefined): Promise<ReadonlyMap<number, string>> => {
  const children = new Map<number, string>()
  for (const pid of (await readdir('/proc')).map(Number).filter(Number.isInteger))
    if (parentOf(await about(pid, 'stat')) === parent) children.set(pid, await about(pid, 'cmdline'))
  return children
}

/** The services among the children of a process, by name and zone: `hsm-node us-east-1a`. */
export const servicesOf = async (parent: number | undefined): Promise<ReadonlyMap<string, number>> => {
  const services = new Map<string, number>()
  for (const [pid, command] of await childrenOf(parent)) {
    const service = SERVICE.exec(command)?.[1]
    if (service === undefined) continue
    const zone = service === 'hsm-node' ? ZONE.exec(await about(pid, 'environ'))?.[1] : undefined
    services.set(zone === undefined ? service : `${service} ${zone}`, pid)
  }
  return services
}

/** Sends a signal to one service, and resolves when a new process has replaced it. */
export const killService = async (parent: number | undefined, name: string, signal = 'SIGKILL'): Promise<void> => {
  const killed = (await servicesOf(parent)).get(name)
  if (killed === undefined) throw new Error(`there is no ${name}`)
  process.kill(killed, signal)
  await until(
    async () => (await servicesOf(parent)).get(name),
    (pid) => pid !== undefined && pid !== killed,
  )
}
