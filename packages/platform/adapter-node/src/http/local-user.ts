/*
 * Every user of a machine can connect to a loopback port, and TCP has no peer credentials. But Linux lists all sockets with their users in
 * /proc/net/tcp and tcp6 (proc_net(5)). The client's socket is the row that has our two addresses in reverse order.
 *
 * - The kernel walks all its hash buckets for a listing, which takes milliseconds. So connections that wait together share a pass, and a
 *   pass ends when it has found them.
 * - A socket that its process has closed stays in the table with the user 0 and the inode 0. It must not count as root's.
 * - The table changes between two reads, so a pass can miss a row. It is repeated before the user counts as unknown.
 */
import { readFile } from 'node:fs/promises'
import type { Socket } from 'node:net'
import { endianness } from 'node:os'
import { mutex } from '@hsmlab/base'
import type { LocalUser } from '@hsmlab/ports'
import { isSystemError, systemErrorMessage } from '../local/system-reason.ts'
import { withFile } from '../system/with-file.ts'

type Connection = Pick<Socket, 'localAddress' | 'localPort' | 'remoteAddress' | 'remotePort' | 'destroyed'>
export type LocalUserOf = (connection: Connection) => Promise<LocalUser>

/** `users`: by the addresses of a row. `hasRows`: a working table has at least our listener. */
type Pass = Readonly<{ users: ReadonlyMap<string, number>; hasRows: boolean }>

const PASSES_MAX = 3
const READ_BYTES = 65_536
/** A user namespace shows this id for every user that it does not map (user_namespaces(7)). */
const OVERFLOW_UID = 65_534
const NO_TABLE: ReadonlySet<string> = new Set(['ENOENT', 'EACCES', 'EPERM'])
const ROW = /^ *\d+: (\S+ \S+) \S+ \S+ \S+ \S+ +(\d+) +\S+ +(\d+)/gm

const ipv4Bytes = (address: string): Buffer => Buffer.from(address.split('.').map(Number))

/** An IPv4 address is mapped (RFC 4291 §2.5.5.2), as in the sockets of Java. */
const ipv6Bytes = (address: string): Buffer => {
  const { hostname } = new URL(`http://[${address.includes(':') ? address.replace(/%.*/, '') : `::ffff:${address}`}]`)
  const [head = '', tail = ''] = hostname
    .slice(1, -1)
    .split('::')
    .map((half) => half.replaceAll(/(\w+):?/g, (_, group: string) => group.padStart(4, '0')))
  return Buffer.from(head.padEnd(32 - tail.length, '0') + tail, 'hex')
}

/** The table has an address as words of 32 bits in the processor's byte order. */
const column = (address: Buffer, port: number): string =>
  `${(endianness() === 'LE' ? address.swap32() : address).toString('hex')}:${port.toString(16).padStart(4, '0')}`

/** The addresses of the client's row, in each table that can have it. */
const rowsOf = ({ remoteAddress, remotePort = 0, localAddress, localPort = 0 }: Connection): ReadonlyArray<string> => {
  if (remoteAddress === undefined || localAddress === undefined) return []
  const [far = '', near = ''] = [remoteAddress, localAddress].map((each) => each.replace(/^::ffff:(?=\d+\.)/, ''))
  return (far.includes(':') ? [ipv6Bytes] : [ipv4Bytes, ipv6Bytes]).map((bytes) =>
    `${column(bytes(far), remotePort)} ${column(bytes(near), localPort)}`.toUpperCase(),
  )
}

/** `wanted` maps each row to all rows of its connection. Rejects with the system's error. */
const readTables = async (folder: string, wanted: Map<string, ReadonlyArray<string>>): Promise<Pass> => {
  const [users, buffer] = [new Map<string, number>(), Buffer.allocUnsafe(READ_BYTES)]
  let hasRows = false
  const search = (lines: string): void => {
    for (const [, row = '', uid, inode] of lines.matchAll(ROW)) {
      hasRows = true
      if (inode === '0' || !wanted.has(row)) continue
      users.set(row, Number(uid))
      for (const each of wanted.get(row) ?? []) wanted.delete(each)
    }
  }
  for (const table of ['tcp', 'tcp6']) {
    if (wanted.size === 0) break
    await withFile(`${folder}/net/${table}`, 'r', async (file) => {
      for (let rest = '', size = 1; size > 0 && wanted.size > 0;) {
        size = (await file.read(buffer, 0, READ_BYTES)).bytesRead
        const text = rest + buffer.toString('latin1', 0, size)
        const end = text.lastIndexOf('\n') + 1
        search(text.slice(0, end))
        rest = text.slice(end)
      }
    }).catch((cause: unknown) => {
      if (!isSystemError(cause) || !NO_TABLE.has(cause.code)) throw cause
    })
  }
  return { users, hasRows }
}

/** Looks up the user of each connection once. `folder` stands for /proc, and `owner` is the id of this process's user. */
export const localUsers = (folder = '/proc', owner = process.geteuid?.()): LocalUserOf => {
  const known = new WeakMap<Connection, Promise<LocalUser>>()
  const inTurn = mutex()
  let next: Readonly<{ wanted: Map<string, ReadonlyArray<string>>; pass: Promise<Pass> }> | undefined

  /** A pass that has begun may be past the row already. */
  const nextPass = (rows: ReadonlyArray<string>): Promise<Pass> => {
    if (next === undefined) {
      const wanted = new Map<string, ReadonlyArray<string>>()
      const pass = inTurn(() => {
        next = undefined
        return readTables(folder, wanted)
      })
      next = { wanted, pass }
    }
    for (const row of rows) next.wanted.set(row, rows)
    return next.pass
  }

  const classify = async (uid: number): Promise<LocalUser> => {
    if (uid !== owner && uid !== 0) return { kind: 'other', uid }
    if (uid !== OVERFLOW_UID) return { kind: 'owner' }
    const mapsAll = /\b4294967295\b/.test(await readFile(`${folder}/self/uid_map`, 'utf8'))
    return { kind: mapsAll ? 'owner' : 'unknown' }
  }

  const lookUp = async (connection: Connection): Promise<LocalUser> => {
    const rows = rowsOf(connection)
    for (let passes = 0; passes < PASSES_MAX && rows.length > 0; passes += 1) {
      const { users, hasRows } = await nextPass(rows)
      if (!hasRows) return { kind: 'no-table' }
      // After a reset, the row may be that of another connection from the same port.
      if (connection.destroyed) break
      const [uid] = rows.flatMap((row) => users.get(row) ?? [])
      if (uid !== undefined) return classify(uid)
    }
    return { kind: 'unknown' }
  }

  return (connection) =>
    known.getOrInsertComputed(connection, () =>
      lookUp(connection).catch((cause: unknown): LocalUser => {
        known.delete(connection)
        return { kind: 'failed', why: systemErrorMessage(cause) }
      }),
    )
}

/** The lookup for the listeners of this system. */
export const systemUsers = (): LocalUserOf =>
  process.platform === 'linux' ? localUsers() : async () => ({ kind: 'no-table' })
