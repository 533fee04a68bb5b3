import { type BusRights, natsPermissions } from '@hsmlab/adapter-nats'
import type { AvailabilityZone } from '@hsmlab/domain'

/** The mount point of a NATS server's volume in its container. */
const NATS_FOLDER = '/data'
export const natsServerName = (zone: AvailabilityZone): string => `nats-${zone}`
/** The host name of a zone's NATS server on that zone's network. */
export const natsNearName = (zone: AvailabilityZone): string => `nats.${zone}`

/**
 * A NATS server gives up a route that resolves to the address and port which it had at its own start. Docker can swap the addresses of two
 * containers that it reconnects, so each server has its own port.
 */
const routePort = (zone: AvailabilityZone, zones: ReadonlyArray<AvailabilityZone>): number => 6222 + zones.indexOf(zone)

const tls = (indent: string): string =>
  ['cert_file: "server.pem"', 'key_file: "server.pem"', 'ca_file: "ca.crt"']
    .map((line) => `${indent}${line.replace(/"(.*)"/, `"${NATS_FOLDER}/$1"`)}`)
    .join('\n')

const list = (subjects: ReadonlyArray<string>, indent: string): string =>
  subjects.length === 0 ? '[]' : `[\n${subjects.map((each) => `${indent}  "${each}"`).join('\n')}\n${indent}]`

export type NatsUser = Readonly<{ rights: BusRights; publicKey: string }>

/** An empty list would allow everything. */
const allow = (subjects: ReadonlyArray<string>): string =>
  subjects.length === 0 ? '{ deny: ">" }' : `{ allow: ${list(subjects, '          ')} }`

const userText = ({ rights, publicKey }: NatsUser): string => {
  const { publish, subscribe, allow_responses } = natsPermissions(rights)
  return `      { # ${rights.name}
        nkey: ${publicKey}
        permissions {
          publish: ${allow(publish)}
          subscribe: ${allow(subscribe)}
          allow_responses: ${allow_responses}
        }
      }`
}

/** The configuration of one zone's server: TLS, one user per service, and an fsync before each acknowledgement. */
export const natsConfiguration = (
  zone: AvailabilityZone,
  zones: ReadonlyArray<AvailabilityZone>,
  users: ReadonlyArray<NatsUser>,
): string => `# Rewritten before each start of the Compose project.
server_name: ${natsServerName(zone)}
listen: "0.0.0.0:4222"
http: "0.0.0.0:8222"
ping_interval: "3s"
ping_max: 2
write_deadline: "2s"
jetstream { store_dir: "${NATS_FOLDER}", sync_interval: always, max_memory_store: 64MB, max_file_store: 8GB }

tls {
${tls('  ')}
  timeout: 5
}

cluster {
  name: hsmlab
  listen: "0.0.0.0:${routePort(zone, zones)}"
  advertise: "${natsServerName(zone)}:${routePort(zone, zones)}"
  pool_size: -1
  routes: [${zones.map((each) => `"nats-route://${natsServerName(each)}:${routePort(each, zones)}"`).join(', ')}]
  tls {
${tls('    ')}
    verify: true
    timeout: 5
  }
}

accounts {
  HSMLAB {
    jetstream: enabled
    users: [
${users.map(userText).join('\n')}
    ]
  }
}
`
