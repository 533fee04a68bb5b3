import { spawn } from 'node:child_process'
import { once } from 'node:events'
import * as E from 'fp-ts/lib/Either.js'
import {
  isRemote,
  type InstanceAddress,
  remoteAccess,
  type RemoteInstance,
  system,
  withControl,
} from '@hsmlab/adapter-node/local'
import { type Outcome, commandResult } from './outcome.ts'

const openInBrowser = async (url: string): Promise<boolean> => {
  const [program = '', ...args] = system.processes.browser
  const child = spawn(program, [...args, url], { stdio: 'ignore', detached: true })
  try {
    await once(child, 'spawn')
    child.unref()
    return true
  } catch {
    return false
  }
}

/** Builds the URL from the client's side, because a remote instance knows only its address on its own host. */
const consoleUrlOf = (remote: RemoteInstance): string | undefined => {
  const access = remoteAccess(remote)
  return E.isLeft(access) ? undefined : `${access.right.url.origin}/#token=${access.right.token}`
}

/** Opens the console in the user's browser, or prints its address. */
export const openConsole = (instance: InstanceAddress, isPrintedOnly: boolean): Promise<Outcome> =>
  withControl(instance, async (control): Promise<Outcome> => {
    const answer = await control.call('status', {})
    if (E.isLeft(answer)) return answer
    const url = isRemote(instance) ? consoleUrlOf(instance) : answer.right.console
    if (url === undefined) {
      const message = 'The instance runs without a console. Start it without --no-console.'
      return E.left({ code: 'NoConsole', message })
    }
    if (isPrintedOnly || (await openInBrowser(url))) return E.right(commandResult({ url }, url))
    return E.right(commandResult({ url }, `No browser could be started. Open this address in yours:\n${url}`))
  })
