import * as t from 'io-ts'

/**
 * `<data>/instance.json`: where the product that owns a data folder listens, written when it is ready and removed when
 * it ends. Sockets stand elsewhere when the folder's path is too long for them.
 */
export const InstanceFile = t.intersection([
  t.strict({
    version: t.literal(1),
    pid: t.number,
    controlSocket: t.string,
    clientSocket: t.string,
    pkcs11Socket: t.string,
    /** `http://127.0.0.1:4580`, usually. */
    endpoint: t.string,
    region: t.string,
  }),
  t.exact(
    t.partial({
      /** `192.168.7.10:2223`: where PKCS#11 programs on the network connect, if they may. */
      network: t.string,
      /** The folder has one service of a product elsewhere. `isConnected`: its operator answered at the start. */
      joined: t.strict({ title: t.string, operator: t.string, isConnected: t.boolean }),
    }),
  ),
])
export type InstanceFile = t.TypeOf<typeof InstanceFile>
