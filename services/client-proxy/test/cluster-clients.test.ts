import test from 'ava'
import type { ClusterSettings } from '@hsmlab/client'
import { credentialsOf, idOf, scriptedRegion } from './scripted-region.ts'

const pool = () => {
  const { clients, options } = scriptedRegion()
  const clientFor = (settings: Partial<ClusterSettings>) =>
    clients.clientFor({ ...options, servers: [], hsmCaCertificate: 'CA', retryMode: 'standard', ...settings })
  return { clients, clientFor }
}

test('programs share a client only if cluster, CA, retry mode and certificate are the same', (t) => {
  const { clientFor } = pool()
  const usual = { clusterId: idOf('a'), credentials: credentialsOf('one') }
  t.true(clientFor(usual) === clientFor({ ...usual, servers: ['10.0.1.10'] }))
  for (const other of [
    { clusterId: idOf('b') },
    { hsmCaCertificate: 'other' },
    { retryMode: 'off' },
    { credentials: credentialsOf('two') },
  ] as const)
    t.false(clientFor(usual) === clientFor({ ...usual, ...other }), JSON.stringify(other))
  t.false(clientFor({ servers: ['10.0.1.10'] }) === clientFor({ servers: ['10.0.2.10'] }))
})

test('programs are counted over all clients of their cluster, and each is released once', (t) => {
  const { clients, clientFor } = pool()
  const client = clientFor({ clusterId: idOf('a') })
  const release = clients.addProgram(client)
  for (const each of [
    client,
    clientFor({ clusterId: idOf('a'), retryMode: 'off' }),
    clientFor({ clusterId: idOf('b') }),
  ])
    clients.addProgram(each)
  t.is(clients.programsBeside(client), 3)
  release()
  release()
  t.is(clients.programsBeside(client), 2)
})

test('many certificates evict the least recently used client that has a certificate and no program', (t) => {
  const { clients, clientFor } = pool()
  const certified = (name: string) => clientFor({ credentials: credentialsOf(name) })
  const early = [clientFor({}), certified('busy'), certified('recent'), certified('old')]
  clients.addProgram(early[1]!)
  clients.addProgram(early[3]!)()
  certified('recent')
  for (let i = 0; i < 64; i += 1) certified(`new ${i}`)
  t.deepEqual(
    early.map((client) => clients.all().includes(client)),
    [true, true, true, false],
  )
})
