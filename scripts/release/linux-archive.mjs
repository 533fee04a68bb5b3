import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'

/** The runtime is not in `bin`, so that it does not hide a Node of the user's. */
const launcher = (script) => `#!/bin/sh
home=$(dirname "$(dirname "$(readlink -f "$0")")")
exec "$home/runtime/bin/node" "$home/${script}" "$@"
`

/** Adds Node, its licence and the commands to the folder of a release, so that it runs without npm. `install-client` finds the licence there. */
export const addRuntime = (stage, { executable, licence }) => {
  cpSync(executable, join(stage, 'runtime/bin/node'))
  cpSync(licence, join(stage, 'runtime/LICENSE'), { dereference: true })
  mkdirSync(join(stage, 'bin'))
  const { bin } = JSON.parse(readFileSync(join(stage, 'package.json'), 'utf8'))
  for (const [name, script] of Object.entries(bin))
    writeFileSync(join(stage, 'bin', name), launcher(script), { mode: 0o755 })
}
