import * as E from 'fp-ts/lib/Either.js'
import { giveUpDurability } from '@hsmlab/adapter-node/local'
import { startHere } from '../launch/start-here.ts'
import { clientCalls } from './client-calls.ts'
import type { PrivateOptions } from './host.ts'
import { serveHost } from './serve-host.ts'

/** The program that `openHost` starts. */

serveHost(async ({ keptFolder, ...options }: PrivateOptions, folder) => {
  const isTemporary = keptFolder === undefined
  if (isTemporary) giveUpDurability()
  const started = await startHere({ ...options, dataDirectory: keptFolder ?? folder, isTemporary })
  if (E.isLeft(started)) return started
  return E.right({ instance: started.right, ready: undefined, serve: clientCalls(started.right, options) })
})
