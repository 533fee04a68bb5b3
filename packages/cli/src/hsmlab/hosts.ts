import * as E from 'fp-ts/lib/Either.js'
import { type InstanceAddress, readInstanceFile, withControl } from '@hsmlab/adapter-node/local'
import { isoTime, shellWord } from '@hsmlab/base'
import { type Outcome, commandResult } from './outcome.ts'
import { ownShell } from './own-shell.ts'

const ONLY_HERE =
  'Only this machine can use it. For other hosts, start hsmlab with --join-at and an address that they reach.'

/** Prints only the token on standard output, so that a script can capture it. Instructions go to `log`. */
export const invite = (
  address: InstanceAddress,
  service: string,
  forMillis: number,
  log: (text: string) => void,
): Promise<Outcome> =>
  withControl(address, async ({ call }): Promise<Outcome> => {
    const answer = await call('invite', { service, forMillis })
    if (E.isLeft(answer)) return answer
    const { token, title, untilMicros, isLocal } = answer.right
    const until = isoTime(untilMicros).replace(/\.\d+/, '')
    log(
      `A token for ${title}. It works once, until ${until} on the machine's clock. Keep it secret. On the other host: hsmlab join TOKEN\n`,
    )
    if (isLocal) log(`${ONLY_HERE}\n`)
    return E.right(commandResult({ token, service: title, until, isLocal }, token))
  })

export const forget = (address: InstanceAddress, service: string, discardData: boolean): Promise<Outcome> =>
  withControl(address, async ({ call }): Promise<Outcome> => {
    const answer = await call('forget', { service, discardData })
    return E.isLeft(answer) ? answer : E.right(commandResult({ service: answer.right.title }, answer.right.text))
  })

/** The output of `hsmlab join` once its service is running. */
export const joinedOn = async (dataDirectory: string): Promise<Outcome> => {
  const instance = await readInstanceFile(dataDirectory)
  if (instance?.joined === undefined) {
    return E.left({ code: 'StartFailed', message: `The service has ended. Its logs are in ${dataDirectory}/log.` })
  }
  const { joined, pid, endpoint, pkcs11Socket, network } = instance
  const { title, operator, isConnected } = joined
  const isProxy = title.startsWith('client-proxy')
  const lines = [
    `${title} runs here, with its data in ${dataDirectory}.`,
    isConnected
      ? `Its operator is at ${operator}.`
      : `Its operator at ${operator} does not answer. It is dialed again.`,
    ...(isProxy ? [`For programs on this host: ${ownShell().enter(dataDirectory)}`] : []),
    ...(title === 'region' ? [`The AWS endpoint is ${endpoint}`] : []),
    `Stop it with: hsmlab down --data ${shellWord(dataDirectory)}`,
    `Start it again with: hsmlab join --data ${shellWord(dataDirectory)}`,
  ]
  const own = isProxy ? { pkcs11Socket, network } : {}
  return E.right(
    commandResult({ service: title, operator, isConnected, pid, dataDirectory, endpoint, ...own }, lines.join('\n')),
  )
}
