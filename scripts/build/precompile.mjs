import { writeEntryBeside } from '../../packages/cli/bin/code-cache.mjs'

/** Stores compiled code beside each bundle that the arguments name. The Dockerfile runs it with the Node of the image. */

for (const bundle of process.argv.slice(2)) writeEntryBeside(bundle)
