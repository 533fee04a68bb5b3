import * as E from 'fp-ts/lib/Either.js'
import type { LocalError } from '@hsmlab/operator-api'
import type { InstanceAddress } from '../remote/remote-instance.ts'
import { withControl } from './connect-to-instance.ts'

/** Asks a running instance for its home Region. Unlike `status`, the call waits for no service. */
export const homeRegionAt = (address: InstanceAddress): Promise<E.Either<LocalError, string>> =>
  withControl(address, async ({ call }) => {
    const answer = await call('env', {})
    if (E.isLeft(answer)) return answer
    const region = answer.right.variables.find(({ name }) => name === 'AWS_REGION')
    return region === undefined
      ? E.left({ code: 'RegionUnknown', message: 'The instance did not name its Region.' })
      : E.right(region.value)
  })
