export { type RunSeed, simulate, type SimulationProgress, type SimulationReport } from './simulate.ts'
export { type SeedOptions, type SeedReport, simulateSeed, type SimulationFailure } from './simulate-seed.ts'
