import * as t from 'io-ts'

/** The codec of an object with required and optional members. Like `t.strict`, it drops all others. */
export const struct = <Required extends t.Props, Optional extends t.Props>(
  required: Required,
  optional: Optional,
): t.IntersectionC<[t.ExactC<t.TypeC<Required>>, t.ExactC<t.PartialC<Optional>>]> =>
  t.intersection([t.strict(required), t.exact(t.partial(optional))])

/** The codec of a text that is one of `all`. */
export const oneOf = <Name extends string>(...all: ReadonlyArray<Name>): t.Type<Name, unknown> =>
  t.keyof(Object.fromEntries(all.map((name) => [name, null])) as Record<Name, null>)
