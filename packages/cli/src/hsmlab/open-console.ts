import { spawn } from 'node:child_process'
import { once } from 'node:events'
import * as E from 'fp-ts/lib/Either.js'
import {
  type ControlClient,
  isRemote,
  type InstanceAddress,
  remoteAccess,
  system,
  withControl,
} from '@hsmlab/adapter-node/local'
import type { Problem } from '@hsmlab/operator-api'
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

/** A remote instance knows only its address on its own host. */
const linkOf = async (instance: InstanceAddress, control: ControlClient): Promise<E.Either<Problem, URL>> => {
  const link = await control.call('consoleLink', { isRemote: isRemote(instance) })
  if (E.isLeft(link)) return link
  const url = new URL(link.right.url)
  if (!isRemote(instance)) return E.right(url)
  const access = remoteAccess(instance)
  return E.isLeft(access) ? access : E.right(new URL(url.hash, access.right.url))
}

const addressWithToken = async ({ origin }: URL, control: ControlClient): Promise<Outcome> => {
  const env = await control.call('env', {})
  if (E.isLeft(env)) return env
  const token = env.right.variables.find(({ name }) => name === 'HSMLAB_API_TOKEN')?.value ?? ''
  const url = `${origin}/#token=${token}`
  return E.right(commandResult({ url }, url))
}

/** Opens the console in the user's browser, or prints its lasting address. All users can read a browser's arguments, so it gets no token. */
export const openConsole = (instance: InstanceAddress, isPrintedOnly: boolean): Promise<Outcome> =>
  withControl(instance, async (control): Promise<Outcome> => {
    const link = await linkOf(instance, control)
    if (E.isLeft(link)) return link
    if (isPrintedOnly) return addressWithToken(link.right, control)
    const url = link.right.href
    if (await openInBrowser(url)) return E.right(commandResult({ url }, url))
    return E.right(commandResult({ url }, `No browser could be started. Open this address in yours:\n${url}`))
  })
