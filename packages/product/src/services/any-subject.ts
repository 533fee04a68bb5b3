/** Stands for any one word of a subject. */
export const ANY = '*'
export const anyHsm = { hsmId: ANY, availabilityZone: ANY }
