import type { InstanceStatus } from '@hsmlab/operator-api'
import { type Command, TIMEOUT_MILLIS } from '../file/own-programs.ts'
import { OK, type Result } from '../load/samples.ts'
import type { Commands } from './commands.ts'

/** The result of the user's check, with its last lines. */
export type CheckOutput = Result & Readonly<{ output?: ReadonlyArray<string> }>

/** The time limit of a setup or a check. */
export const LONG_TIMEOUT_MILLIS = 600_000
const CHECK_LINES_MAX = 10

/** Gives the user's commands the id of the run's cluster, and the address of its first HSM. */
export const setClusterVariables = (commands: Commands, { clusters: [cluster] }: InstanceStatus): void => {
  const [hsm] = (cluster?.hsms ?? []).toSorted((a, b) => a.availabilityZone.localeCompare(b.availabilityZone))
  if (cluster !== undefined) commands.set('HSMLAB_CLUSTER_ID', cluster.clusterId)
  if (hsm !== undefined) commands.set('HSMLAB_HSM_IP', hsm.eniIp)
}

/** Runs the command that configures the client, if there is one. A failure always has `why`. */
export const runConfigure = async (commands: Commands, command: Command | undefined): Promise<Result> => {
  if (command === undefined) return { code: OK }
  const { code, why } = await commands.run('configure', command, TIMEOUT_MILLIS)
  return code === OK ? { code } : { code, why: `the command of --configure failed: ${why ?? code}` }
}

export const runCheck = async (commands: Commands, command: Command, timeoutMillis: number): Promise<CheckOutput> => {
  const earlier = new Set(commands.output().lines)
  const result = await commands.run('check', command, timeoutMillis)
  const lines = commands.output().lines.filter((line) => line.of === 'check' && !earlier.has(line))
  return { ...result, output: lines.slice(-CHECK_LINES_MAX).map(({ text }) => text) }
}
