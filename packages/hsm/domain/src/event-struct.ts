import type * as t from 'io-ts'
import { struct } from '@hsmlab/base'

type Members<Required extends t.Props, Optional extends t.Props> = t.TypeOf<t.TypeC<Required>> & {
  [Name in keyof Optional]?: t.TypeOf<Optional[Name]> | undefined
}

/** `struct` for events whose deciders may give an optional member as `undefined`. Such a member is not written. */
export const eventStruct = <Required extends t.Props, Optional extends t.Props>(
  required: Required,
  optional: Optional,
): t.Type<Members<Required, Optional>, unknown> => struct(required, optional)
