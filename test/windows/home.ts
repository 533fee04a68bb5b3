import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { ExecutionContext } from 'ava'
import type { InstanceStatus } from '@hsmlab/operator-api'
import type { WineResult } from '@hsmlab/ports/wine'
import type { Home, Ready, Arguments } from '../support/instance.ts'
import type { CommandResult } from '../support/run.ts'
import { ANY_PORTS, type OnWindows, onWindows } from '../support/windows.ts'

/** A home on Windows, for the checks that other tests make on Linux. Its data folder is `.hsmlab`. */
export type WindowsHome = Home &
  Readonly<{
    windows: OnWindows
    /** `hsmlab up --detach`. */
    up: (...args: Arguments) => Promise<Ready>
    /** Kills the instance as the Task Manager does. */
    kill: () => Promise<void>
  }>

const asRan = ({ stdout, ...rest }: WineResult): CommandResult => ({ ...rest, stdout: Buffer.from(stdout) })

export const homeOnWindows = async (t: ExecutionContext): Promise<WindowsHome | undefined> => {
  const windows = await onWindows(t)
  if (windows === undefined) return undefined
  const { folder, node, script, json } = windows
  const data = join(folder, '.hsmlab')
  const asked = async <A>(...args: Arguments): Promise<A> =>
    JSON.parse((await windows.hsmlab([...args, '--json'])).stdout) as A
  return {
    windows,
    folder,
    data,
    asked,
    file: (name) => join(folder, name),
    hsmlab: (...args) => windows.hsmlab(args).then(asRan),
    status: () => asked<InstanceStatus>('status'),
    cloudhsmCli: (as, ...args) =>
      windows.cloudhsmCli(args, { env: { CLOUDHSM_ROLE: as?.role, CLOUDHSM_PIN: as?.pin } }).then(asRan),
    configure: (tool, ...args) => node([script(tool), ...args]).then(asRan),
    up: (...args) => json<Ready>('up', '--detach', ...ANY_PORTS, ...args),
    kill: async () => {
      const { pid } = JSON.parse(readFileSync(join(data, 'instance.json'), 'utf8')) as Ready
      const { status, text } = await windows.wine.run('taskkill', ['/f', '/pid', String(pid)])
      t.is(status, 0, text)
    },
  }
}
