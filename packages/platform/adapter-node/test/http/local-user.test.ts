import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import type { LocalUser } from '@hsmlab/ports'
import { localUsers } from '../../src/http/local-user.ts'

const HEADER = '  sl  local_address rem_address   st tx_queue rx_queue tr tm->when retrnsmt   uid  timeout inode\n'
/** 127.0.0.1, the same as a mapped address, and ::1, on a little-endian processor. */
const [V4, MAPPED, V6] = ['0100007F', '0000000000000000FFFF00000100007F', '00000000000000000000000001000000']

const row = (addresses: string, uid: number, inode = 7): string =>
  `  12: ${addresses} 01 00000000:00000000 00:00000000 00000000 ${String(uid).padStart(5)}        0 ${inode} 1 00000000e0cb0f7f 20 4 30 10 -1\n`
const client = (uid: number, address = V4, inode = 7): string => row(`${address}:C350 ${address}:11E4`, uid, inode)
/** The server's own end of the connection. */
const TABLE = HEADER + row(`${V4}:11E4 ${V4}:C350`, 1000)

const connection = (address = '127.0.0.1') => ({
  remoteAddress: address,
  remotePort: 50_000,
  localAddress: address,
  localPort: 4580,
  destroyed: false,
})

type Files = Readonly<Record<string, string>>

const write = (folder: string, files: Files): void => {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true })
    writeFileSync(join(folder, name), text)
  }
}

const procWith = (t: ExecutionContext, files: Files): string => {
  const folder = mkdtempSync(join(tmpdir(), 'hsmlab-proc-'))
  t.teardown(() => rmSync(folder, { recursive: true }))
  write(folder, files)
  return folder
}

const OTHER: LocalUser = { kind: 'other', uid: 1001 }
const CASES: ReadonlyArray<readonly [string, Files, LocalUser, string?]> = [
  ['the owner', { 'net/tcp': TABLE + client(1000) }, { kind: 'owner' }],
  ['root', { 'net/tcp': TABLE + client(0) }, { kind: 'owner' }],
  ['another user', { 'net/tcp': TABLE + client(1001) }, OTHER],
  ['an IPv6 socket that dials IPv4', { 'net/tcp': TABLE, 'net/tcp6': HEADER + client(1001, MAPPED) }, OTHER],
  ['an IPv4 socket at an IPv6 listener', { 'net/tcp': TABLE + client(1001) }, OTHER, '::ffff:127.0.0.1'],
  ['an IPv6 client', { 'net/tcp': TABLE + client(0), 'net/tcp6': HEADER + client(1001, V6) }, OTHER, '::1'],
  ['the last row of a long table', { 'net/tcp': TABLE.repeat(3000) + client(1001) }, OTHER],
  ['a closed socket with the user 0', { 'net/tcp': TABLE + client(0, V4, 0) }, { kind: 'unknown' }],
  ['a client without a row', { 'net/tcp': TABLE }, { kind: 'unknown' }],
  ['a system with empty tables', { 'net/tcp': HEADER, 'net/tcp6': '' }, { kind: 'no-table' }],
  ['a system without tables', {}, { kind: 'no-table' }],
]

for (const [title, files, user, address] of CASES) {
  test(`${title} counts as ${user.kind}`, async (t) => {
    t.deepEqual(await localUsers(procWith(t, files), 1000)(connection(address)), user)
  })
}

test('a row does not count after the connection was reset', async (t) => {
  const userOf = localUsers(procWith(t, { 'net/tcp': TABLE + client(1000) }), 1000)
  t.deepEqual(await userOf({ ...connection(), destroyed: true }), { kind: 'unknown' })
})

test('the user 65534 is the owner only if the namespace maps all users', async (t) => {
  const userWith = (map: string): Promise<LocalUser> =>
    localUsers(procWith(t, { 'net/tcp': TABLE + client(65_534), 'self/uid_map': map }), 65_534)(connection())
  t.deepEqual(await userWith('0 0 4294967295\n'), { kind: 'owner' })
  t.deepEqual(await userWith('65534 1000 1\n'), { kind: 'unknown' })
})

test('a connection is looked up once, except after a failure', async (t) => {
  const folder = procWith(t, { 'net/tcp/not-a-file': '' })
  const [userOf, kept] = [localUsers(folder, 1000), connection()]
  t.like(await userOf(kept), { kind: 'failed' })
  rmSync(join(folder, 'net/tcp'), { recursive: true })
  write(folder, { 'net/tcp': TABLE + client(1000) })
  t.deepEqual(await userOf(kept), { kind: 'owner' })
  write(folder, { 'net/tcp': TABLE + client(1001) })
  t.deepEqual(await Promise.all([userOf(kept), userOf(connection()), userOf(connection())]), [
    { kind: 'owner' },
    OTHER,
    OTHER,
  ])
})
