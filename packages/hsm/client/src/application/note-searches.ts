import * as E from 'fp-ts/lib/Either.js'
import { programName } from '@hsmlab/operator-api'
import type { ProgramIdentity } from '@hsmlab/ports'
import type { KeyFilter } from '@hsmlab/protocol'
import type { Application, ClientResult } from '../api.ts'
import { isPublic, namesIn, type Searcher } from '../calls/empty-searches.ts'
import type { ApplicationState } from '../state.ts'

/** Wraps the application so that it reports its empty searches, and the keys that resolve them. */
export const notingSearches = (opened: Application, state: ApplicationState, program: ProgramIdentity): Application => {
  const searches = state.cluster.env.callTracker?.emptySearches
  if (searches === undefined) return opened
  const searcher = (): Searcher => ({
    clusterId: state.cluster.clusterId ?? '',
    program: programName(program),
    ...(state.identity && { user: state.identity.username, role: state.identity.loggedInAs }),
  })
  let lastFound: KeyFilter = {}
  /** A library that has found a key often looks for other classes of the same name. */
  const isForRelative = (filter: KeyFilter): boolean => {
    const foundClass = lastFound.attributes?.CKA_CLASS
    const isOtherClass = (filter.attributes?.CKA_CLASS ?? foundClass) !== foundClass
    return isOtherClass && namesIn(lastFound).includes(namesIn(filter)[0] ?? '')
  }
  const creating =
    <Args extends ReadonlyArray<unknown>, A>(
      run: (...args: Args) => ClientResult<A>,
      keysOf: (result: A, args: Args) => ReadonlyArray<KeyFilter>,
    ) =>
    (...args: Args): ClientResult<A> =>
      searches.isEmpty()
        ? run(...args)
        : run(...args).then((result) => {
            if (E.isRight(result))
              for (const key of keysOf(result.right, args)) searches.resolve(searcher(), key, 'created')
            return result
          })
  return {
    ...opened,
    findKeysIn: async (filter, window) => {
      const found = await opened.findKeysIn(filter, window)
      if (E.isLeft(found)) return found
      const { keys, total } = found.right
      const first = (keys.find(({ key }) => !isPublic(key)) ?? keys[0])?.key
      if (total === 0 && !isForRelative(filter)) searches.add(searcher(), filter)
      if (first !== undefined && !isPublic(first)) lastFound = first
      // A listing resolves nothing: it is often the user's first step after the error.
      if (first !== undefined && !searches.isEmpty() && namesIn(filter).length > 0)
        searches.resolve(searcher(), first, 'found')
      return found
    },
    generateKey: creating(opened.generateKey, (key) => [key]),
    generateKeyPair: creating(opened.generateKeyPair, ({ publicKey, privateKey }) => [publicKey, privateKey]),
    unwrapKey: creating(opened.unwrapKey, (key) => [key]),
    deriveKey: creating(opened.deriveKey, (key) => [key]),
    createKey: creating(opened.createKey, (key) => [key]),
    copyKey: creating(opened.copyKey, (key) => [key]),
    createCertificate: creating(opened.createCertificate, (certificate) => [certificate]),
    // Java's key store gives a key its alias after the generation.
    changeKey: creating(opened.changeKey, (_, [, change]) => ('attributes' in change ? [change] : [])),
  }
}
