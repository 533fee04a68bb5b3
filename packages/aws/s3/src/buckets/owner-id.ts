/** The canonical user id of an account: 64 hexadecimal digits. */
export const canonicalIdOf = (account: string): string => account.padStart(64, '0')
