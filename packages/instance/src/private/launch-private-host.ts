import type { Environment } from '@hsmlab/adapter-node/local'
import { bundledProgram } from '../bundled-program.ts'
import type { PrivateOptions } from './host.ts'
import { type HostProcess, launchHost } from './launch-host.ts'

export type PrivateHostProcess = HostProcess<PrivateOptions, undefined>

/** Starts the process for `openHost`. This file imports little, so that a command can start the process before it loads its own code. */
export const launchPrivateHost = (variables: Environment = {}): PrivateHostProcess =>
  launchHost(bundledProgram('private-host'), variables)
