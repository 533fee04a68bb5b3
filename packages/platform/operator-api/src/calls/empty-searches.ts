import * as t from 'io-ts'
import { struct } from '@hsmlab/base'

/** The searches of one program for one label, id or handle that found no key. They are no failures. */
export const EmptySearch = struct(
  {
    /** The time of the latest search, in microseconds of Unix time. */
    atMicros: t.number,
    count: t.number,
    clusterId: t.string,
    program: t.string,
    /** The different templates, such as one for each class. Bytes are in Base64. `null` replaces a value that may be secret. */
    templates: t.readonlyArray(t.record(t.string, t.union([t.string, t.number, t.boolean, t.null]))),
  },
  { user: t.string, role: t.string, handle: t.number },
)
export type EmptySearch = t.TypeOf<typeof EmptySearch>
