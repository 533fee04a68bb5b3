import type { Build } from './build.ts'
import { callsContract } from './calls.ts'
import { connectionsContract } from './connections.ts'
import { placesContract } from './places.ts'
import { pointersContract } from './pointers.ts'
import { programsContract } from './programs.ts'
import { searchesContract } from './searches.ts'
import { trustContract } from './trust.ts'

export { type Build, houseFor, linesOf, PIN, type Rig, startIn, type Variables, withRig } from './build.ts'
export { checkParameters, checkWrongCalls } from './programs.ts'
export { copySources, makeFolder } from '../support/native.ts'
export { windowsBuild } from './windows-build.ts'

/** The contract tests for every build of the module. */
export const moduleContract = (build: Build): void => {
  const parts = [
    callsContract,
    searchesContract,
    connectionsContract,
    programsContract,
    pointersContract,
    placesContract,
    trustContract,
  ]
  for (const declare of parts) declare(build)
}
