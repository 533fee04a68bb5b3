/** The seed of every generated test. The test runners set `HSMLAB_SEED`: it is fixed, except in the long tests. */
export const SEED = Number(process.env['HSMLAB_SEED'] ?? 1)
