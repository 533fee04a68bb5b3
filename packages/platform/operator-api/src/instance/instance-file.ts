import * as t from 'io-ts'

/**
 * `<data>/instance.json`: the addresses of the instance that owns a data folder. It is written when the instance is ready, and removed when
 * it stops. The sockets are outside the folder if its path is too long for them.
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
      /** The address for PKCS#11 programs on the network, if enabled: `192.168.7.10:2223`. */
      network: t.string,
      /** Set if the folder belongs to one service of an instance on another host. `isConnected`: its operator responded at startup. */
      joined: t.strict({ title: t.string, operator: t.string, isConnected: t.boolean }),
    }),
  ),
])
export type InstanceFile = t.TypeOf<typeof InstanceFile>
