/** The interval of heartbeats from HSMs, and from a client to an unresponsive HSM. */
export const BEAT_MILLIS = 50
/**
 * The interval of heartbeats from a client to a responsive HSM. An HSM stops its own heartbeats after 2.2 s without one from the client, so
 * the client stops using a link that works in only one direction.
 */
export const KEEP_ALIVE_MILLIS = 1_000
/** The interval for checks of silence, time-outs and waiting calls. */
export const TICK_MILLIS = 25
/** A client becomes idle after this time without an application. */
export const IDLE_AFTER_MILLIS = 2_000
/**
 * An idle client stays awake for this long if its heartbeat gets no reply within a tick. On a slow link, the delayed reply would look like
 * an unresponsive HSM.
 */
export const IDLE_RETRY_MILLIS = 60_000
/** After this much silence from an HSM, idempotent requests move to another HSM. */
export const SUSPECT_MILLIS = 150
/**
 * After this much silence the connection counts as lost, and the client tries to open a new channel beside the old one. Requests that must
 * not be resent then fail.
 */
export const RECONNECT_MILLIS = 500
/** After this much silence an HSM no longer counts for key availability, and calls do not wait for its reply. */
export const ABSENT_MILLIS = 1_000
/** After this much silence from its HSM, a session key counts as lost. */
export const SESSION_KEY_TIMEOUT_MILLIS = 2_000
/** After this much silence from an HSM, the outcome of a change there counts as unknown. */
export const OUTCOME_TIMEOUT_MILLIS = 5_000
/** The timeout of every call, except calls that create keys. */
export const CALL_MILLIS = 10_000
/** The timeout for creating a key on a responsive HSM. The search for RSA primes takes a random time, and longer under load. */
export const KEY_MAKING_MILLIS = 60_000
/** After this time without an answer the outcome of a login is unknown. */
export const LOGIN_MILLIS = 5_000
/** The timeout of one step of a connection attempt: hello or handshake. */
export const CONNECT_MILLIS = 1_000
/** The backoff between connection attempts. It is short, because a second failure before the HSM reconnects would make keys unavailable. */
export const RECONNECT_BACKOFF = { first: 50, max: 250 } as const
/** The backoff before an unanswered request is resent to a live HSM. It doubles from `first` up to `max`. */
export const RESEND_BACKOFF = { first: 400, max: 3_200 } as const

/** "Client SDK 5 retry": throttled operations are retried up to three times, with exponential backoff. */
export const THROTTLE_RETRIES_MAX = 3
export const THROTTLE_BACKOFF_MILLIS = 100
/** HSM return codes for a name that is unknown and a password that is wrong (AWS CloudHSM audit log reference). */
export const PASSWORD_REFUSALS: ReadonlyArray<number> = [157, 163]
/** HSM return code of a throttled operation ("HSM throttling", AWS CloudHSM User Guide). */
export const THROTTLED = 187

/** The maximum number of concurrent calls per client. */
export const CALLS_MAX = 16_384
/** The maximum number of calls sent to one HSM only to share a frame. */
export const CALLS_IN_FRAME_MAX = 8
/** After this many calls an application counts as a busy loop, and its calls within one tick may all go to one HSM. */
export const CALLS_OF_LOOP = 60
/** The maximum number of applications (PKCS#11 connections and command-line tools) per client: as many as an HSM has sessions. */
export const APPLICATIONS_MAX = 2_048
/** The maximum number of cached key placements. The oldest entries are evicted first. */
export const PLACEMENTS_MAX = 65_536
/** The interval at which a key in use is looked for on HSMs that are not known to have it, such as a new HSM. */
export const REFRESH_MILLIS = 250
/** The delay before an unresponsive HSM that may have a key is queried again. */
export const LOOK_UP_WAIT_MILLIS = 100
/** The maximum number of times that one call may fail over to another HSM. */
export const MOVES_MAX = 32
/** The maximum number of lost sessions during one change. After that, the HSM's refusal is final. */
export const SESSIONS_LOST_MAX = 3
/** The page size of `findKeys`. Another program's signature may have to wait for two such pages. */
export const FIND_PAGE = 8
/**
 * The maximum number of keys in one HSM's search result. No HSM can store more (AWS CloudHSM quotas: 16,666), so a longer result is
 * refused.
 */
export const FOUND_KEYS_MAX = 65_536
/** The number of HSMs that must have a token key ("Key availability"). */
export const AVAILABILITY_HOLDERS = 2
/** The maximum number of sessions per HSM that wait to be closed. */
export const SESSIONS_TO_CLOSE_MAX = 4_096
