/** The wildcard for one token of a subject. */
export const ANY = '*'
export const anyHsm = { hsmId: ANY, availabilityZone: ANY }
