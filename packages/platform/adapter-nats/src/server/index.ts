export { freePort, isPortTaken, STARTS_MAX } from './free-port.ts'
export { NATS_SERVER_HINT, natsServerBinary } from './nats-server-binary.ts'
export { natsServerConfiguration, spawnNatsServer } from './spawn-nats-server.ts'
export { killLeftoverServers } from './kill-leftover-servers.ts'
