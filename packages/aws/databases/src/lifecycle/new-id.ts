import type { Fleet } from '../fleet.ts'

const ID_LETTERS = 'ABCDEFGHIJKLMNOPQRSTUVWXYZ234567'
const ID_LENGTH = 26

/** A resource id or folder name: the prefix followed by 26 letters and digits. */
export const newId = ({ env }: Pick<Fleet, 'env'>, prefix: 'db-' | 'snap-'): string =>
  prefix + [...env.random.bytes(ID_LENGTH)].map((byte) => ID_LETTERS[byte % ID_LETTERS.length]).join('')
