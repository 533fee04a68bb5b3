/** The seed of all generated tests. It is fixed by default, so that a test fails only because of a change. */

const text = process.env.HSMLAB_SEED || '1'

/** fast-check uses only 32 bits of a seed. */
export const SEED_MAX = 2 ** 31 - 1

if (!/^\d+$/.test(text) || Number(text) > SEED_MAX) {
  console.error(`HSMLAB_SEED takes a whole number from 0 to ${SEED_MAX}, not "${text}".`)
  process.exit(2)
}

export const SEED = Number(text)
