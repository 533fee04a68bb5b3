/**
 * The listen address from HSMLAB_DATABASE_LISTEN, such as `0.0.0.0`, for containers whose clients cannot reach the loopback interface. If
 * `undefined`, each server listens on its endpoint's address.
 */
export const listenAddress = (): string | undefined => process.env['HSMLAB_DATABASE_LISTEN'] || undefined
