import type { Caller, CommandOutcome, HsmRole } from '@hsmlab/domain/hsm'
import type { KeyHandle, Username } from '@hsmlab/domain'
import type { UsableKey } from '../keys/open-keys.ts'
import type { QuorumToken } from '../operations/quorum-tokens.ts'

/** The maximum number of sessions on one HSM ("AWS CloudHSM quotas": connections to one HSM). */
const SESSIONS_MAX = 2048

/** A session key. It exists only in the memory of the HSM that created it, until its HSM session or its PKCS#11 session closes. */
export type SessionKey = UsableKey &
  Readonly<{
    handle: KeyHandle
    /** The PKCS#11 session that created the key. */
    tag: number
    /** `encodeKeyMaterial` of the key, for wrapping and copying. */
    value: Uint8Array
  }>

/** The session of one client application on one HSM. It ends with the channel or with the HSM. */
export type Session = {
  readonly handle: number
  readonly channel: string
  /** hsmlab itself has opened the session, and not a user's program. */
  isOwn?: boolean
  user: Readonly<{ username: Username; role: HsmRole }> | undefined
  readonly keys: Map<KeyHandle, SessionKey>
  /** The quorum tokens of this login. */
  tokens: ReadonlyArray<QuorumToken>
  /** The next login or signing key needs a signature over this challenge. */
  challenge: Uint8Array | undefined
  /** The outcomes of commands on session keys, for retries. The oldest ones are forgotten. */
  readonly commands: Map<string, CommandOutcome>
}

const COMMANDS_MAX = 1024

export const rememberCommand = ({ commands }: Session, commandId: string, outcome: CommandOutcome): void => {
  commands.set(commandId, outcome)
  const [oldest] = commands.keys()
  if (commands.size > COMMANDS_MAX && oldest !== undefined) commands.delete(oldest)
}

export const callerOf = (session: Session): Caller => ({ session: session.handle, user: session.user })

export const removeKey = ({ keys }: Session, key: SessionKey): void => {
  if (!keys.delete(key.handle)) return
  key.open.close()
  key.value.fill(0)
}

/** Logs the user out, and destroys the session keys and quorum tokens. */
export const endLogin = (session: Session): void => {
  session.user = undefined
  session.tokens = []
  session.commands.clear()
  for (const key of session.keys.values()) removeKey(session, key)
}

/**
 * The sessions of one HSM. Handles look like the handles in CloudHSM's audit logs. A handle repeats only after 16
 * million others.
 */
export interface SessionTable {
  readonly open: (channel: string) => Session | undefined
  /** Finds a session of this channel. Sessions of other channels stay hidden. */
  readonly find: (channel: string, handle: number) => Session | undefined
  readonly remove: (session: Session) => void
  readonly ofChannel: (channel: string) => ReadonlyArray<Session>
  readonly all: () => Iterable<Session>
  readonly count: () => number
  readonly isLoggedIn: (username: Username) => boolean
  /** The serial number for the next quorum token of this HSM. */
  readonly nextTokenSerial: () => number
  readonly keyCount: () => Readonly<{ keys: number; asymmetric: number }>
}

const FIRST_HANDLE = 0x4001
const HANDLES = 0x1_00_0000

export const sessionTable = (hsmId: string, bootCounter: number): SessionTable => {
  const sessions = new Map<number, Session>()
  // The upper byte differs between HSMs and between starts, as far as one byte can.
  const origin = [...hsmId].reduce((sum, character) => sum + character.charCodeAt(0), bootCounter)
  const base = ((origin % 255) + 1) * HANDLES
  let next = FIRST_HANDLE
  let tokens = 0

  /** The lower bytes are a wrapping counter that skips handles still in use. */
  const nextHandle = (): number => {
    const handle = base + next
    next = next + 1 < HANDLES ? next + 1 : FIRST_HANDLE
    return sessions.has(handle) ? nextHandle() : handle
  }

  return {
    open: (channel) => {
      if (sessions.size >= SESSIONS_MAX) return undefined
      const session: Session = {
        handle: nextHandle(),
        channel,
        user: undefined,
        keys: new Map(),
        commands: new Map(),
        tokens: [],
        challenge: undefined,
      }
      sessions.set(session.handle, session)
      return session
    },
    find: (channel, handle) => {
      const session = sessions.get(handle)
      return session?.channel === channel ? session : undefined
    },
    remove: (session) => {
      sessions.delete(session.handle)
      endLogin(session)
    },
    ofChannel: (channel) => [...sessions.values()].filter((session) => session.channel === channel),
    all: () => sessions.values(),
    count: () => sessions.size,
    isLoggedIn: (username) => {
      for (const { user } of sessions.values()) if (user?.username === username) return true
      return false
    },
    nextTokenSerial: () => (tokens += 1),
    keyCount: () => {
      let keys = 0
      let asymmetric = 0
      for (const session of sessions.values()) {
        for (const { fixed } of session.keys.values()) {
          keys += 1
          if (fixed.CKA_CLASS !== 'CKO_SECRET_KEY') asymmetric += 1
        }
      }
      return { keys, asymmetric }
    },
  }
}
