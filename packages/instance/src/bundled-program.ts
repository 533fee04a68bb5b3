import { findAbove } from '@hsmlab/adapter-node/local'

/** The path of the script that starts one of this package's programs. `scripts/build/bundle.mjs` writes it. */
export const bundledProgram = (name: 'private-host' | 'history-reader'): string =>
  findAbove(import.meta.url, `packages/cli/dist/bundle/${name}.js`)
