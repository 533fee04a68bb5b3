import * as E from 'fp-ts/lib/Either.js'
import type { KeyTemplate } from '@hsmlab/domain/hsm'
import type { KeyView } from '@hsmlab/protocol'
import type { ClientResult, GenerateOptions } from '../api.ts'
import { ask } from '../link/ask.ts'
import type { ApplicationState } from '../state.ts'
import { makeKeys } from './make-keys.ts'

const generationOf = ({ mechanism, tag, sharedWith = [], quorum }: GenerateOptions) => ({
  mechanism,
  tag,
  sharedWith,
  ...(quorum && { quorum }),
})

/** Generates a secret key ("generate-symmetric"). */
export const generateKey = async (
  application: ApplicationState,
  template: KeyTemplate,
  options: GenerateOptions,
): ClientResult<KeyView> => {
  const created = await makeKeys(application, {
    tag: options.tag,
    zones: options.zones,
    through: [],
    ask: (link, commandId, within) =>
      ask(application.cluster, link, 'generateKey', { commandId, template, ...generationOf(options) }, within),
    keysOf: ({ key }) => [key],
  })
  return E.isLeft(created) ? created : E.right(created.right.key)
}

/** Generates a key pair atomically ("generate-asymmetric-pair"). */
export const generateKeyPair = (
  application: ApplicationState,
  publicTemplate: KeyTemplate,
  privateTemplate: KeyTemplate,
  options: GenerateOptions,
): ClientResult<Readonly<{ publicKey: KeyView; privateKey: KeyView }>> =>
  makeKeys(application, {
    tag: options.tag,
    through: [],
    ask: (link, commandId, within) =>
      ask(
        application.cluster,
        link,
        'generateKeyPair',
        { commandId, publicTemplate, privateTemplate, ...generationOf(options) },
        within,
      ),
    keysOf: ({ publicKey, privateKey }) => [publicKey, privateKey],
  })
