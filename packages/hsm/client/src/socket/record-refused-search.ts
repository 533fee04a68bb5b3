import type { SearchPurpose } from '@hsmlab/operator-api'
import type { Rejection } from '@hsmlab/pkcs11'
import type { Application } from '../api.ts'

/** Records the refusal of a command that has only searched for its key. `handle` is missing unless exactly one key matches. */
export const recordRefusedSearch = (
  { beginRequest, beginUse }: Application,
  { operation, subject }: SearchPurpose,
  handle: number | undefined,
  refusal: Rejection,
): void => {
  if (operation !== 'sign' && operation !== 'verify' && operation !== 'wrap' && operation !== 'unwrap')
    beginRequest({ operation, ...(handle !== undefined && { handle }), ...(subject !== undefined && { subject }) })(
      refusal,
    )
  else if (handle !== undefined) beginUse(operation, handle)(refusal)
}
