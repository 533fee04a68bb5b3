import { join } from 'node:path'
import { systemReason, writeCertificate } from '@hsmlab/adapter-node/local'
import { mutex } from '@hsmlab/base'
import type { Controller } from '@hsmlab/controller'
import { hsmSubnets } from '@hsmlab/domain/cluster'
import type { Logger } from '@hsmlab/ports'

/**
 * Lists the subnets of the HSMs in the data folder, so that clients recognize their addresses even while hsmlab is stopped. Returns a
 * function that waits for pending writes.
 */
export const keepHsmSubnets = (
  controller: Controller,
  dataDirectory: string,
  logger: Logger,
): (() => Promise<void>) => {
  const path = join(dataDirectory, 'clusters', 'hsm-subnets')
  let saved = ''
  const inTurn = mutex()
  const save = async (): Promise<void> => {
    const text = hsmSubnets(controller.state().plane).join('\n')
    // The list is as public as a certificate.
    if (text !== saved) await writeCertificate(path, `${text}\n`)
    saved = text
  }
  const update = (): void => {
    void inTurn(save).catch((cause: unknown) =>
      logger.log('warn', 'the subnets of the HSMs could not be saved', { path, why: systemReason(cause) }),
    )
  }
  controller.onChange(update)
  update()
  return () => inTurn(async () => undefined)
}
