/**
 * The name of a server in `hsmlab status`: its host and port, without credentials. A server of docker-compose.yml has a second host name
 * in its own zone, so both give the name of its container.
 */
export const serverNameOf = (address: string): string => {
  const host = address
    .toLowerCase()
    .replace(/^.*(?:@|:\/\/)/, '')
    .replace(/\/$/, '')
  return (/:\d+$/.test(host) ? host : `${host}:4222`).replace(/^nats[.-](us-east-1[abc]):4222$/, 'nats-$1')
}
