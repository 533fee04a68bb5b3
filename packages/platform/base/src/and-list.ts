/** Formats a list as `a, b and c`. British English has no comma before the `and`. */
export const andList = (items: ReadonlyArray<string>): string => new Intl.ListFormat('en-GB').format(items)
