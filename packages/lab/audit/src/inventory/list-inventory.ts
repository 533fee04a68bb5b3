import * as E from 'fp-ts/lib/Either.js'
import type { InstanceAddress } from '@hsmlab/adapter-node/local'
import type { AsyncResult } from '@hsmlab/operator-api'
import { factsIn, type FactsOptions } from '../findings/facts-in.ts'
import { withAllLogs } from '../open/with-logs.ts'
import { type Inventory, inventoryOf } from './inventory.ts'

/** Lists all keys of a data folder, now or `at` a point in its history. Fails like `factsIn`. */
export const inventory = async (instance: InstanceAddress, options: FactsOptions = {}): AsyncResult<Inventory> =>
  E.map(inventoryOf)(await withAllLogs(instance, (logs) => factsIn(logs, options)))
