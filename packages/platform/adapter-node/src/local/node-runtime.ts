import { existsSync, readFileSync, realpathSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'

/** The absolute paths of the files that make up the running Node. */
export type NodeRuntime = Readonly<{
  executable: string
  licence: string
  /** The dynamic loader, and the C and C++ libraries that it loads. A static executable has neither. */
  loader: string | undefined
  libraries: ReadonlyArray<string>
}>

/** The places of the licence in the archives and images of nodejs.org, and in NodeSource's packages. */
const LICENCES = ['LICENSE', 'share/doc/nodejs/LICENSE', 'share/doc/node/LICENSE', 'share/licenses/nodejs/LICENSE']
const LOADER = /^ld[\w.-]*\.so\.\d+$/
const SYSTEM_LIBRARY = /^lib(?:atomic|c|dl|gcc_s|m|pthread|rt|stdc\+\+|util)\.so\.\d+$/

const OTHER_NODE = 'Run the command with a Node from nodejs.org'

/** Finds the files that another Linux needs to run this Node. Left: why it cannot be copied, and the fix. */
export const nodeRuntime = (): E.Either<string, NodeRuntime> => {
  if (process.platform !== 'linux')
    return E.left("Only a Node for Linux can be copied. For an image, copy /opt/cloudhsm from hsmlab's image")
  const executable = realpathSync(process.execPath)
  if (
    Object.entries(process.config.variables).some(([name, value]) => name.startsWith('node_shared') && value === true)
  )
    return E.left(`${executable} cannot be copied, because it needs other packages of its distribution. ${OTHER_NODE}`)
  const prefix = dirname(dirname(executable))
  const licence = LICENCES.map((path) => join(prefix, path)).find(
    (path) => existsSync(path) && readFileSync(path, 'utf8').includes('Node.js'),
  )
  if (licence === undefined)
    return E.left(
      `${executable} cannot be copied without its licence. ${OTHER_NODE}, or put Node's file LICENSE into ${prefix}`,
    )
  const { sharedObjects } = process.report.getReport() as Readonly<{ sharedObjects: ReadonlyArray<string> }>
  return E.right({
    executable,
    licence,
    loader: sharedObjects.find((path) => LOADER.test(basename(path))),
    libraries: sharedObjects.filter((path) => SYSTEM_LIBRARY.test(basename(path))),
  })
}
