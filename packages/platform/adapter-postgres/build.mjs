// @boundaries-ignore An installed package runs this script, and has no workspaces to import from.
import { buildLibraries, sourcesIn } from '../../pkcs11-module/c-library.mjs'

/** Builds the library that encrypts the files of PostgreSQL. c-library.mjs has the options. */

const home = 'platform/adapter-postgres'

await buildLibraries([{ home, name: 'hsmlab_postgres', files: { linux: sourcesIn(`${home}/native`) } }])
