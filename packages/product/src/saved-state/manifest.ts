import * as t from 'io-ts'

/** The first entry of a saved state, which is a tar archive with gzip. */
export const MANIFEST_NAME = 'hsmlab-state.json'

/** Goes up when earlier versions must not read the archive. */
export const FORMAT = 1

/** `version`: of hsmlab. `dataDirectory`: where the data was, because the settings of clients name it. */
export const Manifest = t.type({ format: t.number, version: t.string, dataDirectory: t.string })
export type Manifest = t.TypeOf<typeof Manifest>
