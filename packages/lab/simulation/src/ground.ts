import { hearStrayRejections, opensslPrimitives, promisesSettled } from '@hsmlab/adapter-node'
import type { RealRuntime } from './cluster/world.ts'
import { simulationEngine } from './engine/simulation-engine.ts'
import { standInEngines } from './engine/stand-in-engine.ts'

/** For yielding and measuring real time outside a simulation. */
export { eventLoopTurn, systemClock } from '@hsmlab/adapter-node'

/** Node's event loop, unhandled rejections and crypto engines. No other file of this package needs Node. */
export const ground: RealRuntime = {
  turn: promisesSettled,
  strays: hearStrayRejections,
  engines: { real: () => simulationEngine(opensslPrimitives()), 'stand-in': standInEngines },
}
