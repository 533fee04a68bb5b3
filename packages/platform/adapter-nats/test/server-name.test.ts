import test from 'ava'
import { serverNameOf } from '../src/server-name.ts'

test('all addresses of a server give one name, without credentials', (t) => {
  const namesOf = (...addresses: string[]) => [...new Set(addresses.map(serverNameOf))]
  t.deepEqual(namesOf('nats://user:a@b@host', 'tls://host:4222/', 'host:4222', 'nats://HOST'), ['host:4222'])
  t.deepEqual(namesOf('nats://[::1]', '[::1]:4222'), ['[::1]:4222'])
  t.deepEqual(namesOf('tls://nats.us-east-1a:4222', 'nats-us-east-1a:4222'), ['nats-us-east-1a'])
})
