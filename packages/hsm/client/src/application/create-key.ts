import * as E from 'fp-ts/lib/Either.js'
import type { KeyHandle } from '@hsmlab/domain'
import type { KeyTemplate } from '@hsmlab/domain/hsm'
import type { CreateKeyRequest, KeyView } from '@hsmlab/protocol'
import type { ClientResult, ImportOptions } from '../api.ts'
import { ask } from '../link/ask.ts'
import type { ApplicationState } from '../state.ts'
import { makeKeys } from './make-keys.ts'

type Route = Pick<CreateKeyRequest, 'by' | 'handle' | 'mechanism' | 'value'>

/** Unwraps, derives, imports or copies a key, and replicates it like a generated key. */
export const createKey = async (
  application: ApplicationState,
  route: Route,
  template: KeyTemplate,
  { tag, sharedWith = [], quorum, zones }: ImportOptions,
): ClientResult<KeyView> => {
  const created = await makeKeys(application, {
    tag,
    zones,
    through: route.by === 'import' ? [] : [route.handle as KeyHandle],
    ask: (link, commandId, options) => {
      const request = { ...route, template, tag, sharedWith, commandId, ...(quorum && { quorum }) }
      return ask(application.cluster, link, 'createKey', request, options)
    },
    keysOf: ({ key }) => [key],
  })
  return E.isLeft(created) ? created : E.right(created.right.key)
}
