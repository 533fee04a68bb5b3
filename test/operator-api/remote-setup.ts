import { once } from 'node:events'
import { NODE } from '@hsmlab/ports/programs'
import type { Enter } from '../support/own-network.ts'
import { bin, type Home, makeHome, type Owner, type Arguments } from '../support/instance.ts'
import { killGroup, launch, type CommandResult, run } from '../support/run.ts'
import { until } from '../support/until.ts'

export type Variables = Readonly<Record<string, string>>

/** A long-running command. */
type Following = Readonly<{ shows: (text: RegExp) => Promise<unknown>; ended: Promise<readonly [unknown, string]> }>

/** An empty folder, in which `hsmlab` is configured only by environment variables. */
export type Elsewhere = Pick<Home, 'folder' | 'file' | 'hsmlab' | 'asked'> &
  Readonly<{
    /** The same folder with other variables. */
    with: (more: Variables) => Elsewhere
    follow: (...args: Arguments) => Following
  }>

export const elsewhere = async (
  t: Owner,
  variables: Variables,
  enter: Enter = (...line) => line,
): Promise<Elsewhere> => {
  const { folder, file } = await makeHome(t)
  const using = (given: Variables): Elsewhere => {
    const options = { cwd: folder, env: { ...process.env, ...given } }
    const hsmlab = (...args: Arguments): Promise<CommandResult> =>
      run(...enter(NODE, [bin('hsmlab'), ...args]), options)
    return {
      folder,
      file,
      hsmlab,
      asked: async <A>(...args: Arguments) => JSON.parse((await hsmlab(...args, '--json')).stdout.toString()) as A,
      with: (more) => using({ ...given, ...more }),
      follow: (...args) => {
        const child = launch(...enter(NODE, [bin('hsmlab'), ...args]), options)
        t.teardown(() => killGroup(child))
        let [output, errors] = ['', '']
        child.stdout.on('data', (chunk: Buffer) => (output += chunk.toString()))
        child.stderr.on('data', (chunk: Buffer) => (errors += chunk.toString()))
        return {
          shows: (text) =>
            until(
              async () => output + errors,
              (output) => text.test(output),
            ),
          ended: once(child, 'close').then(([status]) => [status, errors] as const),
        }
      },
    }
  }
  return using(variables)
}

/** The variables that `hsmlab env --remote` prints for another host. */
export const variablesFor = (instance: Home, host = '127.0.0.1'): Promise<Variables> =>
  instance.asked<Variables>('env', '--remote', host)
