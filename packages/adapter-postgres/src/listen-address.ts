/**
 * Where servers listen in a container, whose clients are not on its loopback: HSMLAB_DATABASE_LISTEN, such as `0.0.0.0`.
 * `undefined`: each at the address of its endpoint.
 */
export const listenAddress = (): string | undefined => process.env['HSMLAB_DATABASE_LISTEN'] || undefined
