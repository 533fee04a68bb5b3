import * as t from 'io-ts'

export { MANIFEST_NAME } from '@hsmlab/adapter-node/local'

/** Increase this when earlier versions must not read the archive. */
export const FORMAT = 1

/** `version`: hsmlab's version. `dataDirectory`: the original data folder, whose path appears in the clients' settings. */
export const Manifest = t.type({ format: t.number, version: t.string, dataDirectory: t.string })
export type Manifest = t.TypeOf<typeof Manifest>
