import { findAbove } from '@hsmlab/adapter-node/local'

/** The path of the script that starts a bundled program. `scripts/build/bundle.mjs` writes it. */
export const bundledProgram = (name: 'private-host' | 'history-reader' | 'event-feed' | 'cluster-process'): string =>
  findAbove(import.meta.url, `packages/cli/dist/bundle/${name}.js`)
