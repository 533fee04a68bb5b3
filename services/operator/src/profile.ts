import * as E from 'fp-ts/lib/Either.js'
import type { ProfileApi } from '@hsmlab/operator-api'

/** Profiles the calls of all services. Fails if any of them fails, because a partial profile would look complete. */
export const joinedProfile = (services: () => ReadonlyArray<ProfileApi>): ProfileApi => ({
  startProfile: async () =>
    E.map(() => ({}))(E.sequenceArray(await Promise.all(services().map((each) => each.startProfile())))),
  endProfile: async () => {
    const ended = E.sequenceArray(await Promise.all(services().map((each) => each.endProfile())))
    return E.isLeft(ended) ? ended : E.right({ services: ended.right.flatMap((each) => each.services) })
  },
})
