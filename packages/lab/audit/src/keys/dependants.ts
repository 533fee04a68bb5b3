import * as E from 'fp-ts/lib/Either.js'
import type { Dependant } from '@hsmlab/aws-kit'
import type { KmsState } from '@hsmlab/aws-kms'
import { serviceNamed } from '@hsmlab/region/services'
import type { Logs } from '../logs/log-source.ts'
import type { BrokenLog } from '../replay/departures.ts'
import { foldLog } from '../replay/fold.ts'
import type { Moment } from '../replay/moment.ts'

export type Dependants = Readonly<{ dependants: ReadonlyArray<Dependant>; broken: ReadonlyArray<BrokenLog> }>

/** The data and settings that need the KMS keys that `isWanted` selects by ARN, at `end` or now. `aliases` are those of that moment. */
export const dependantsOf = async (
  { sources }: Logs,
  { aliases }: Pick<KmsState, 'aliases'>,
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
    for (const each of E.isLeft(folded) ? [] : service.dependants(folded.right.state)) {
      const keyArn = each.keyArn.includes(':alias/') ? aliases.get(each.keyArn)?.keyArn : each.keyArn
      if (keyArn !== undefined && isWanted(keyArn)) dependants.push({ ...each, keyArn })
    }
  }
  return { dependants, broken }
}
