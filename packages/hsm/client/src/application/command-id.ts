import type { CommandId } from '@hsmlab/domain'
import type { Cluster } from '../state.ts'

/** Generates the id of a change. An HSM applies a change with a given id only once. */
export const commandId = ({ env }: Cluster): CommandId => env.random.bytes(16).toHex() as CommandId
