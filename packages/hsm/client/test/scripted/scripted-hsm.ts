import { canonicalJson, toBase64, utf8Bytes, utf8Text } from '@hsmlab/base'
import { channel, type Channel, handshake } from '@hsmlab/crypto'
import type { KeyHandle, Stamp } from '@hsmlab/domain'
import type { KeyRecord } from '@hsmlab/domain/hsm'
import { subject } from '@hsmlab/ports'
import {
  BEAT_ROW_OPERATION,
  bodiesOf,
  CHANNEL_ID_SIZE,
  channelPrologue,
  decodeCryptoRequest,
  decodePasswordRequest,
  decodeRandomRequest,
  decodeBeat,
  decodeRequests,
  encodeBeat,
  encodeLoginReply,
  encodeReplies,
  HsmHello,
  type KeyView,
  type Member,
  operationOf,
  type OperationName,
  PROXY_ID_SIZE,
  type ReplyOf,
  type RequestOf,
  type SessionReply,
  type SessionRequest,
  type SignedMembership,
  staticKeyStatement,
  subjects,
} from '@hsmlab/protocol'
import {
  accept,
  refuse,
  type ScriptedReply,
  type ScriptedHsm,
  type ScriptedSession,
  type SharedByHsms,
} from './scripted-api.ts'
import { scriptedRecord, scriptedTombstone } from './scripted-keys.ts'

export type { ScriptedHsm }

const NOTHING = new Uint8Array(0)
/** The number of handles in one reply to `findKeys`. */
const FIND_HANDLES = 300
/** Like a real HSM, this fake stops sending to a client that has been silent for this long. */
const UNHEARD_MILLIS = 2200

/** A fake HSM that speaks the real protocol and keeps keys and users in Maps. Its only real cryptography is the channel's. */
export const scriptedHsm = (shared: SharedByHsms, member: Member, membership: SignedMembership): ScriptedHsm => {
  const { bus, clock, random, engine, clusterId } = shared
  const staticKey = engine.x25519.generate()
  const channels = new Map<
    string,
    {
      cipher: Channel
      replyTo: string
      header: Uint8Array
      seen: Map<number, unknown>
      lastReceivedAt: number
      isIdle: boolean
    }
  >()
  const sessions = new Map<number, ScriptedSession>()
  const commands = new Map<string, KeyHandle>()
  const sent: Uint8Array[] = []
  const deletedUsers = new Map<string, number | undefined>()
  let nextSession = 1
  let nextHandle = member.lane * 0x1_00_0000 + 1
  let stamps = 0
  let stopped = false

  const hsm: ScriptedHsm = {
    member,
    users: new Map(),
    keys: new Map(),
    tombstones: new Map(),
    asked: [],
    counts: (name) => hsm.asked.filter((request) => request.name === name).length,
    script: () => 'usual',
    membership,
    membershipVersion: 1,
    serving: true,
    sendsHeartbeats: true,
    mtls: { level: 'none', anchors: [] },
    staticKeySigner: shared.signByCluster,
    cut: false,
    deaf: false,
    muted: false,
    onHello: () => undefined,
    restart: () => {
      channels.clear()
      sessions.clear()
    },
    stop: () => {
      stopped = true
      for (const end of endings) end()
    },
    sendRaw: (frame) => {
      for (const { replyTo } of channels.values()) bus.send(subject(replyTo), frame)
    },
    sent,
    sessions,
  }

  const never = new Promise<never>(() => undefined)
  const hello = async (): Promise<Uint8Array> => {
    if (hsm.cut) return never
    hsm.onHello()
    const statement = staticKeyStatement(clusterId, member.hsmId, toBase64(staticKey.publicKey))
    return utf8Bytes(
      canonicalJson({
        clusterId,
        hsmId: member.hsmId,
        clusterCertificate: shared.clusterCertificate,
        staticKey: toBase64(staticKey.publicKey),
        staticSignature: toBase64(hsm.staticKeySigner(utf8Bytes(statement))),
        membership: hsm.membership,
      } satisfies typeof HsmHello._O),
    )
  }

  const listenerIdentity = () => ({ certificates: `listener of ${clusterId}`, mtls: hsm.mtls })

  const shake = async (message: Uint8Array): Promise<Uint8Array> => {
    if (hsm.cut) return never
    const prologue = utf8Bytes(channelPrologue(clusterId, member.hsmId))
    const noise = handshake(engine, { pattern: 'NK', role: 'responder', prologue, staticKey })
    const proof = utf8Text(noise.read(message.subarray(PROXY_ID_SIZE)) ?? NOTHING) ?? ''
    const isTrusted =
      hsm.mtls.level === 'none' || hsm.mtls.anchors.some(({ certificate }) => proof.includes(certificate))
    const answer = noise.write(isTrusted ? NOTHING : utf8Bytes(canonicalJson(listenerIdentity())))
    const result = noise.result()
    if (answer === undefined || result === undefined) return NOTHING
    const header = random.bytes(CHANNEL_ID_SIZE)
    if (!isTrusted) return Uint8Array.of(...header, ...answer)
    const replyTo = subjects.proxyFrames(message.subarray(0, PROXY_ID_SIZE).toHex(), member.availabilityZone)
    channels.set(header.toHex(), {
      cipher: channel({ engine, bus }, result),
      replyTo,
      header,
      seen: new Map(),
      lastReceivedAt: clock.monotonicMillis(),
      isIdle: false,
    })
    return Uint8Array.of(...header, ...answer)
  }

  const send = (channelId: string, replies: ReadonlyArray<SessionReply>): void => {
    const to = channels.get(channelId)
    if (to === undefined || hsm.cut || hsm.muted || replies.length === 0) return
    const sealed = to.cipher.seal(encodeReplies(replies), to.header)
    const frame = Uint8Array.of(...to.header, ...sealed)
    sent.push(frame)
    bus.send(subject(to.replyTo), frame)
  }

  const receive = (frame: Uint8Array): void => {
    if (hsm.cut || hsm.muted || hsm.deaf) return
    const header = frame.subarray(0, CHANNEL_ID_SIZE)
    const channelId = header.toHex()
    const from = channels.get(channelId)
    const plaintext = from?.cipher.open(frame.subarray(CHANNEL_ID_SIZE), header)
    const requests = plaintext && decodeRequests(plaintext)
    if (from === undefined || requests === undefined) return
    from.lastReceivedAt = clock.monotonicMillis()
    const replies: SessionReply[] = []
    for (const { requestId, operation, session, body } of requests) {
      if (operation === BEAT_ROW_OPERATION) {
        const wasIdle = from.isIdle
        from.isIdle = decodeBeat(body)?.serving === false
        if (wasIdle || from.isIdle) replies.push(heartbeat())
        continue
      }
      if (requestId === 0) continue
      const name = operationOf(operation)?.name ?? 'unknown'
      // The bodies that carry passwords are wiped by the sender and by the receiver.
      const request = { requestId, operation, session, body: body.slice() }
      const known = from.seen.get(requestId)
      if (known === undefined) hsm.asked.push({ ...request, name })
      const scripted = hsm.script(name, request)
      const answer = scripted === 'usual' ? ((known as ScriptedReply) ?? answerTo(channelId, name, request)) : scripted
      if (answer === undefined) continue
      if (scripted === 'usual') from.seen.set(requestId, answer)
      replies.push({ requestId, ...answer })
    }
    send(channelId, replies)
  }

  const heartbeat = (): SessionReply => {
    const { membershipVersion, serving } = hsm
    const body = encodeBeat({ membershipVersion, position: 0, serving, outstanding: 0 })
    return { requestId: 0, ckr: 0, hsmReturn: 0, body }
  }

  const beat = (): void => {
    if (stopped) return
    for (const [channelId, { lastReceivedAt, isIdle }] of channels) {
      if (isIdle || !hsm.sendsHeartbeats) continue
      if (clock.monotonicMillis() - lastReceivedAt <= UNHEARD_MILLIS) send(channelId, [heartbeat()])
    }
    clock.after(50, beat)
  }

  const json = <Name extends OperationName>(name: Name, body: Uint8Array): RequestOf<Name> => {
    const decoded = bodiesOf(name).request.decode(body)
    if (decoded === undefined) throw new Error(`the client sent a malformed ${name}`)
    return decoded
  }
  const respond = <Name extends OperationName>(name: Name, reply: ReplyOf<Name>): ScriptedReply =>
    accept(bodiesOf(name).reply.encode(reply))

  const answerTo = (channelId: string, name: string, { session: number, body }: SessionRequest): ScriptedReply => {
    if (name === 'openSession') {
      const session = nextSession++
      sessions.set(session, { channel: channelId, user: undefined, keys: new Map() })
      return respond('openSession', { session })
    }
    if (name === 'certifyDoor') return respond('certifyDoor', listenerIdentity())
    if (name === 'membership') return respond('membership', hsm.membership)
    const session = sessions.get(number)
    if (session === undefined || session.channel !== channelId) return refuse('CKR_SESSION_HANDLE_INVALID')
    return inSession(session, number, name, body)
  }

  const inSession = (session: ScriptedSession, number: number, name: string, body: Uint8Array): ScriptedReply => {
    switch (name) {
      case 'closeSession':
        sessions.delete(number)
        return accept(utf8Bytes('{}'))
      case 'login':
        return login(session, body)
      case 'logout':
        session.user = undefined
        session.keys.clear()
        return accept(utf8Bytes('{}'))
      case 'endTag': {
        const { tag } = json('endTag', body)
        for (const [handle, key] of session.keys) if (key.tag === tag) session.keys.delete(handle)
        return accept(utf8Bytes('{}'))
      }
      case 'listUsers':
        return respond('listUsers', {
          users: [...hsm.users].map(([username, { role, failures, changedAt }]) => ({
            username,
            role,
            locked: failures > 5,
            mfa: false,
            quorum: false,
            ...(changedAt !== undefined && { changedAt }),
          })),
        })
      case 'userChange': {
        const { username } = json('userChange', body)
        const changedAt = hsm.users.get(username)?.changedAt ?? deletedUsers.get(username)
        return respond('userChange', changedAt === undefined ? {} : { changedAt })
      }
      case 'hsmInfo':
        return respond('hsmInfo', {
          hsmId: member.hsmId,
          vendor: 'scripted',
          model: 'scripted',
          serialNumber: '1',
          hardwareVersionMajor: '1',
          hardwareVersionMinor: '0',
          firmwareVersionMajor: '1',
          firmwareVersionMinor: '0',
          firmwareBuildNumber: '1',
          firmwareId: 'scripted',
          fipsState: 'FIPS',
        })
      case 'changePassword': {
        const request = decodePasswordRequest(body)
        const user = hsm.users.get(request?.username ?? '')
        if (request === undefined || user === undefined) return refuse('CKR_FUNCTION_FAILED')
        user.password = utf8Text(request.password) ?? ''
        user.changedAt = request.changedAt
        if (user.role === 'unactivated-admin') user.role = 'admin'
        return accept()
      }
      default:
        return session.user === undefined ? refuse('CKR_USER_NOT_LOGGED_IN') : asUser(session, name, body)
    }
  }

  const login = (session: ScriptedSession, body: Uint8Array): ScriptedReply => {
    const request = decodePasswordRequest(body)
    if (request === undefined) return refuse('CKR_ARGUMENTS_BAD')
    const user = hsm.users.get(request.username)
    if (user === undefined) return refuse('CKR_PIN_INCORRECT', 157)
    if (user.failures > 5) return refuse('CKR_PIN_LOCKED', 163)
    if (user.password !== utf8Text(request.password)) {
      user.failures += 1
      return refuse('CKR_PIN_INCORRECT', 163)
    }
    user.failures = 0
    session.user = request.username
    return accept(encodeLoginReply(user.role))
  }

  const stamp = (): Stamp => `${(++stamps).toString(16).padStart(17, '0')}-${member.hsmId}` as Stamp

  const viewOf = ({ handle, owner, generation, fixed, mutable }: KeyRecord): KeyView => ({
    handle,
    generation,
    owner,
    sharedWith: [],
    attributes: { ...fixed, ...mutable },
  })

  const makeKey = (
    session: ScriptedSession,
    handle: KeyHandle,
    { commandId, tag, template }: Pick<RequestOf<'generateKey'>, 'commandId' | 'tag' | 'template'>,
  ): KeyView => {
    const token = template.CKA_TOKEN === true
    const record = scriptedRecord(handle, session.user ?? '', token, stamp(), template.CKA_CLASS ?? 'CKO_SECRET_KEY')
    commands.set(commandId, handle)
    if (token) hsm.keys.set(handle, record)
    else session.keys.set(handle, { view: viewOf(record), tag })
    return viewOf(record)
  }

  const find = (session: ScriptedSession, handle: number): KeyView | undefined => {
    const record = hsm.keys.get(handle)
    return record === undefined ? session.keys.get(handle)?.view : viewOf(record)
  }

  const asUser = (session: ScriptedSession, name: string, body: Uint8Array): ScriptedReply => {
    switch (name) {
      case 'sign':
      case 'verify':
      case 'encrypt':
      case 'decrypt': {
        const request = decodeCryptoRequest(body)
        if (request === undefined) return refuse('CKR_ARGUMENTS_BAD')
        if (find(session, request.handle) === undefined) return refuse('CKR_KEY_HANDLE_INVALID')
        if (name === 'verify') return request.signature.length === 0 ? refuse('CKR_SIGNATURE_INVALID') : accept()
        return accept(utf8Bytes(`${name} by ${member.hsmId}`))
      }
      case 'random':
        return accept(random.bytes(decodeRandomRequest(body) ?? 0))
      case 'createUser': {
        const request = decodePasswordRequest(body)
        if (request === undefined) return refuse('CKR_ARGUMENTS_BAD')
        if (hsm.users.has(request.username))
          return refuse('CKR_FUNCTION_FAILED', 0, 'User already exists.', 'user-exists')
        hsm.users.set(request.username, {
          role: request.role,
          password: utf8Text(request.password) ?? '',
          failures: 0,
          changedAt: request.changedAt,
        })
        return accept()
      }
      case 'deleteUser': {
        const { username, changedAt } = json('deleteUser', body)
        deletedUsers.set(username, changedAt)
        if (!hsm.users.delete(username)) return refuse('CKR_FUNCTION_FAILED', 0, 'User does not exist.', 'user-unknown')
        return accept(utf8Bytes('{}'))
      }
      case 'generateKey': {
        const request = json('generateKey', body)
        const known = commands.get(request.commandId)
        const handle = known ?? (nextHandle++ as KeyHandle)
        const key = (known && find(session, known)) || makeKey(session, handle, request)
        return respond('generateKey', { key })
      }
      case 'generateKeyPair': {
        const { commandId, tag, publicTemplate, privateTemplate } = json('generateKeyPair', body)
        const handle = nextHandle as KeyHandle
        nextHandle += 2
        const template = { CKA_CLASS: 'CKO_PUBLIC_KEY', ...publicTemplate } as const
        const publicKey = makeKey(session, handle, { commandId, tag, template })
        const privateKey = makeKey(session, (handle + 1) as KeyHandle, {
          commandId,
          tag,
          template: { CKA_CLASS: 'CKO_PRIVATE_KEY', ...privateTemplate },
        })
        return respond('generateKeyPair', { publicKey, privateKey })
      }
      case 'findKeys': {
        const { filter, after, limit, among } = json('findKeys', body)
        const all = [...[...hsm.keys.values()].map(viewOf), ...[...session.keys.values()].map(({ view }) => view)]
        const hits = all
          .filter(({ handle }) => handle > after && (filter.handle ?? handle) === handle)
          .filter(({ handle }) => among?.includes(handle) ?? true)
          .sort((a, b) => a.handle - b.handle)
        const page = hits.slice(0, FIND_HANDLES)
        const handles = page.map(({ handle }) => handle)
        return respond('findKeys', { handles, keys: page.slice(0, limit), more: hits.length > page.length })
      }
      case 'getKey': {
        const key = find(session, json('getKey', body).handle)
        return key === undefined ? refuse('CKR_OBJECT_HANDLE_INVALID') : respond('getKey', { key })
      }
      case 'extractKey': {
        const record = hsm.keys.get(json('extractKey', body).handle)
        return record === undefined ? refuse('CKR_OBJECT_HANDLE_INVALID') : respond('extractKey', { record })
      }
      case 'insertKey': {
        const { record } = json('insertKey', body)
        if (!hsm.tombstones.has(record.handle)) hsm.keys.set(record.handle, record)
        return accept(utf8Bytes('{}'))
      }
      case 'destroyKey': {
        const { handle, tombstone } = json('destroyKey', body)
        if (session.keys.delete(handle)) return respond('destroyKey', {})
        if (tombstone === undefined && !hsm.keys.has(handle)) return refuse('CKR_OBJECT_HANDLE_INVALID')
        const created = tombstone ?? scriptedTombstone(handle, stamp())
        hsm.keys.delete(handle)
        hsm.tombstones.set(handle, created)
        return respond('destroyKey', { tombstone: created })
      }
      default:
        return refuse('CKR_FUNCTION_NOT_SUPPORTED')
    }
  }

  const endings = [
    bus.serve(subject(subjects.hello(member)), hello),
    bus.serve(subject(subjects.helloAt(member.eniIp)), hello),
    bus.serve(subject(subjects.handshake(member)), shake),
    bus.listen(subject(subjects.hsmFrames(member)), receive),
  ]
  clock.after(50, beat)
  return hsm
}
