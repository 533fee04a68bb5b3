/** The interval of heartbeats from HSMs, and from a client to an HSM that it does not hear. */
export const BEAT_MILLIS = 50
/**
 * The interval of heartbeats from a client to an HSM that it hears. An HSM stops its own heartbeats after 2.2 s without
 * one from the client. So the client does not use a link that works in one direction only.
 */
export const KEEP_ALIVE_MILLIS = 1_000
/** The interval for checks of silence, time-outs and waiting calls. */
export const TICK_MILLIS = 25
/** A client becomes idle after this time without an application. */
export const IDLE_AFTER_MILLIS = 2_000
/**
 * An idle client whose heartbeat is not answered within a tick stays awake for this long. On a slow link the pause before an
 * answer looks like a silent HSM.
 */
export const IDLE_RETRY_MILLIS = 60_000
/** After this silence idempotent requests go to another HSM. */
export const SUSPECT_MILLIS = 150
/**
 * After this silence the connection counts as lost, and a new channel is tried beside the old one. Requests that may
 * not be sent again fail then.
 */
export const RECONNECT_MILLIS = 500
/** After this silence an HSM no longer counts as a holder of keys, and calls do not wait for its answer. */
export const ABSENT_MILLIS = 1_000
/** After this silence of its HSM a session key counts as lost. */
export const SESSION_KEY_TIMEOUT_MILLIS = 2_000
/** After this silence the outcome of a change on one HSM counts as unknown. */
export const OUTCOME_TIMEOUT_MILLIS = 5_000
/** The time limit of every call, except calls that make keys. */
export const CALL_MILLIS = 10_000
/**
 * The time limit for making a key while its HSM is heard. The search for RSA primes takes a random time, and longer
 * under load.
 */
export const KEY_MAKING_MILLIS = 60_000
/** After this time without an answer the outcome of a login is unknown. */
export const LOGIN_MILLIS = 5_000
/** One step of a connection attempt: hello or handshake. */
export const CONNECT_MILLIS = 1_000
/**
 * The waits between connection attempts. They are short, because a second failure before the HSM is back would make
 * keys unavailable.
 */
export const RECONNECT_BACKOFF = { first: 50, max: 250 } as const
/**
 * The waits before an unanswered request is sent again to a live HSM. The wait doubles from the first to the longest.
 */
export const RESEND_BACKOFF = { first: 400, max: 3_200 } as const

/** "Client SDK 5 retry": throttled operations are retried up to three times, with exponential backoff. */
export const THROTTLE_RETRIES_MAX = 3
export const THROTTLE_BACKOFF_MILLIS = 100
/** HSM return codes for a name that is unknown and a password that is wrong (AWS CloudHSM audit log reference). */
export const PASSWORD_REFUSALS: ReadonlyArray<number> = [157, 163]
/** HSM return code of a throttled operation ("HSM throttling", AWS CloudHSM User Guide). */
export const THROTTLED = 187

/** The most calls of one client at the same time. */
export const CALLS_MAX = 16_384
/** The most calls that go to one HSM only because they can share a frame. */
export const CALLS_IN_FRAME_MAX = 8
/** After so many calls an application counts as a loop, whose calls of one tick may stay with one HSM. */
export const CALLS_OF_LOOP = 60
/** The most applications of one client: PKCS#11 connections and command-line tools. */
export const APPLICATIONS_MAX = 1_024
/** The most handles whose holders are kept. The oldest entries are removed first. */
export const PLACEMENTS_MAX = 65_536
/** The wait before a silent possible holder of a key is asked again. */
export const LOOK_UP_WAIT_MILLIS = 100
/** The most times that one call may move to another HSM. */
export const MOVES_MAX = 32
/** The most lost sessions during one change. After that the HSM's refusal is final. */
export const SESSIONS_LOST_MAX = 3
/** Keys asked for in one `findKeys`. A signature of another program may wait for two such pages. */
export const FIND_PAGE = 8
/**
 * The most keys in one search of an HSM. No HSM can hold more (AWS CloudHSM quotas: 16,666), so a longer answer is
 * refused.
 */
export const FOUND_KEYS_MAX = 65_536
/** "Key availability": HSMs that must hold a token key. */
export const AVAILABILITY_HOLDERS = 2
/** The most sessions of an HSM that wait to be closed. */
export const SESSIONS_TO_CLOSE_MAX = 4_096
