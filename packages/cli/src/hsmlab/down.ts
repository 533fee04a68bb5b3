import * as E from 'fp-ts/lib/Either.js'
import { stopInstance } from '@hsmlab/product'
import { type Outcome, commandResult } from './outcome.ts'

/** Implements `hsmlab down`. */
export const down = async (dataDirectory: string): Promise<Outcome> =>
  E.map((pid: number) => commandResult({ pid, stopped: true }, `Stopped (pid ${pid}).`))(
    await stopInstance(dataDirectory),
  )
