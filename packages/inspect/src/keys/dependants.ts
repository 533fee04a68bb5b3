import * as E from 'fp-ts/lib/Either.js'
import type { Dependant } from '@hsmlab/aws-kit'
import { serviceNamed } from '@hsmlab/region/services'
import type { Logs } from '../logs/log-source.ts'
import type { BrokenLog } from '../replay/departures.ts'
import { foldLog } from '../replay/fold.ts'
import type { Moment } from '../replay/moment.ts'

export type Dependants = Readonly<{ dependants: ReadonlyArray<Dependant>; broken: ReadonlyArray<BrokenLog> }>

/** The resources that the Region's services have encrypted under the KMS keys that `isWanted` selects by ARN, at `end` or now. */
export const dependantsOf = async (
  { sources }: Logs,
  isWanted: (keyArn: string) => boolean,
  end?: Moment,
): Promise<Dependants> => {
  const dependants: Dependant[] = []
  const broken: BrokenLog[] = []
  for (const source of sources) {
    const service = serviceNamed(source.log)
    if (service?.dependants === undefined) continue
    const folded = await foldLog(service, source, end === undefined ? {} : { atMicros: end.regionMicros })
    if (E.isLeft(folded)) broken.push({ log: source.log, ...folded.left })
    else for (const each of service.dependants(folded.right.state)) if (isWanted(each.keyArn)) dependants.push(each)
  }
  return { dependants, broken }
}
