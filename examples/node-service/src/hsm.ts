/**
 * CloudHSM for a Node server. This file depends only on pkcs11js, so you can copy it into your project.
 *
 * pkcs11js has no asynchronous login, search or Init call, and each of these can wait for the network. All calls therefore run in worker
 * threads, which load this file too. Each thread has one session. The login and the key handles belong to the process, so the main thread
 * keeps them, and decides what to repeat.
 */
import { createHash, createPublicKey, type KeyObject, randomBytes, verify } from 'node:crypto'
import { addAbortListener, once } from 'node:events'
import { setTimeout as sleep } from 'node:timers/promises'
import { type MessagePort, parentPort, Worker, workerData } from 'node:worker_threads'
import p11 from 'pkcs11js'

export type HsmOptions = Readonly<{
  /** The path of the PKCS#11 library. */
  library: string
  /** `user:password` of a crypto user. */
  pin: string
  /** Receives each attempt to use a key, because CloudHSM does not log signatures, encryptions or decryptions. */
  onKeyUse: (use: KeyUse) => void
  /** The number of calls that can run at once. */
  sessions?: number
  /** The time limit of a method, including its retries. */
  timeoutMillis?: number
}>

/** CloudHSM allows several keys with one label. The id, in hexadecimal, tells them apart. `cloudhsm-cli` leaves it empty by default. */
export type KeyName = Readonly<{ label: string; id?: string }>
export type PublicKey = Required<KeyName> & Readonly<{ key: KeyObject }>
export type Encrypted = Readonly<{ iv: Uint8Array; ciphertext: Uint8Array; tag: Uint8Array }>
/** An attempt whose `result` is an error may still have taken effect. */
export type KeyUse = KeyName & Readonly<{ operation: string; result: string }>

export class HsmError extends Error {
  override readonly name = 'HsmError'
  readonly kind: 'unavailable' | 'login-refused' | 'no-such-key' | 'invalid-ciphertext' | 'refused'
  constructor(kind: HsmError['kind'], message: string) {
    super(message)
    this.kind = kind
  }
}

const LOST_CALL = [p11.CKR_DEVICE_ERROR, p11.CKR_FUNCTION_FAILED, p11.CKR_GENERAL_ERROR, p11.CKR_TOKEN_NOT_PRESENT]
const LOST_SESSION = [p11.CKR_SESSION_HANDLE_INVALID, p11.CKR_SESSION_CLOSED, p11.CKR_OPERATION_ACTIVE]
const LOST_LOGIN = [p11.CKR_USER_NOT_LOGGED_IN]
const LOST_HANDLES = [p11.CKR_KEY_HANDLE_INVALID, p11.CKR_OBJECT_HANDLE_INVALID]
const TRANSIENT = [...LOST_CALL, ...LOST_SESSION, ...LOST_LOGIN, ...LOST_HANDLES]
const WRONG_PIN = [p11.CKR_PIN_INCORRECT, p11.CKR_PIN_INVALID, p11.CKR_PIN_LEN_RANGE, p11.CKR_PIN_LOCKED]

const CKS_RW_USER_FUNCTIONS = 3
const P256 = Buffer.from('06082a8648ce3d030107', 'hex')
const IV_BYTES = 12
const TAG_BYTES = 16

/** The PKCS#11 return value of an error, or CKR_OK. pkcs11js 2.1 throws a plain Error from C_FindObjects, with the value in its message. */
const codeOf = (error: unknown): number =>
  (error instanceof p11.Pkcs11Error ? error : new p11.Pkcs11Error((error as Error).message)).code

type Handle = Uint8Array
/** The keys that have been found since the last login. */
type Handles = Map<string, SharedCall<Handle>>
type Calls = ReturnType<typeof createCalls>
type Request = Readonly<{ name: keyof Calls; args: unknown[] }>
type Reply = Readonly<{ value: unknown } | { message: string; code: number }>
type Attempt = Readonly<{ handles: Handles; signal: AbortSignal }>

/** Keeps the result of a call for all callers. A call that fails, or still hangs at its first caller's deadline, is made again. */
class SharedCall<T> {
  #result: Promise<T> | undefined

  get(signal: AbortSignal, call: () => Promise<T>): Promise<T> {
    if (this.#result) return this.#result
    const result = (this.#result = call())
    const listener = addAbortListener(signal, () => this.forget(result))
    void result.catch(() => this.forget(result)).finally(() => listener[Symbol.dispose]())
    return result
  }

  /** Another caller may have replaced this result already. */
  forget(result: Promise<T>): void {
    if (this.#result === result) this.#result = undefined
  }
}

/** A process can have one `Hsm` at a time, because all users of a PKCS#11 library share its state. */
export class Hsm {
  readonly #options: HsmOptions
  readonly #threads: Worker[] = []
  readonly #idle: Worker[] = []
  readonly #waiting = new Set<(thread: Worker) => void>()
  readonly #login = new SharedCall<Handles>()
  readonly #generations = new Map<string, Promise<void>>()
  readonly #testedPairs = new Set<string>()
  #loginRefusal: HsmError | undefined

  constructor(options: HsmOptions) {
    this.#options = options
  }

  /** Signs with ECDSA and SHA-256. The signature is `r` and `s`, which `node:crypto` calls `ieee-p1363`. */
  sign(name: KeyName, message: string | Uint8Array): Promise<Buffer> {
    const digest = createHash('sha256').update(message).digest()
    return this.#retry(async (attempt) => {
      const key = await this.#findKey(attempt, p11.CKO_PRIVATE_KEY, name)
      return Buffer.from(await this.#logUse(name, 'sign', this.#call('sign', [key, digest], attempt.signal)))
    })
  }

  /** Encrypts up to 16,224 bytes with AES-GCM. */
  encrypt(name: KeyName, plaintext: Uint8Array): Promise<Encrypted> {
    return this.#retry(async (attempt) => {
      const key = await this.#findKey(attempt, p11.CKO_SECRET_KEY, name)
      return this.#logUse(name, 'encrypt', this.#call('encrypt', [key, plaintext], attempt.signal))
    })
  }

  decrypt(name: KeyName, encrypted: Encrypted): Promise<Uint8Array> {
    return this.#retry(async (attempt) => {
      const key = await this.#findKey(attempt, p11.CKO_SECRET_KEY, name)
      return this.#logUse(name, 'decrypt', this.#call('decrypt', [key, encrypted], attempt.signal))
    })
  }

  /**
   * Generates a P-256 pair, unless the user has one with this label. A failed generation may have created the pair, so each attempt searches
   * first. CloudHSM has no locks: two processes that do this at once each create a pair, with its own id.
   */
  ensureKeyPair(label: string): Promise<void> {
    return this.#generations.getOrInsertComputed(label, () =>
      this.#retry(async ({ signal }) => {
        if ((await this.#call('find', [p11.CKO_PRIVATE_KEY, { label }], signal)).length > 0) return
        const name = { label, id: randomBytes(16).toString('hex') }
        await this.#logUse(name, 'generate', this.#call('generateKeyPair', [name], signal))
      }).finally(() => this.#generations.delete(label)),
    )
  }

  deleteKeyPair(name: Required<KeyName>): Promise<void> {
    return this.#retry(async ({ signal }) => {
      for (const keyClass of [p11.CKO_PRIVATE_KEY, p11.CKO_PUBLIC_KEY]) {
        for (const key of await this.#call('find', [keyClass, name], signal)) {
          await this.#logUse(name, 'delete', this.#call('destroy', [key], signal))
        }
      }
    })
  }

  /**
   * Lists the P-256 pairs whose label has this prefix. A search also finds the public keys of all other users, so each pair must sign a test
   * message once. That also finds its handle, which then works even if only one HSM is left.
   */
  async listKeyPairs(labelPrefix: string): Promise<PublicKey[]> {
    const pairs = new Map<string, PublicKey>()
    for (const pair of await this.#retry(({ signal }) => this.#call('listPublicKeys', [labelPrefix], signal))) {
      const identity = JSON.stringify([pair.label, pair.id, pair.key.export({ format: 'jwk' })])
      if (this.#testedPairs.has(identity) || (await this.#canSign(pair))) pairs.set(identity, pair)
      if (pairs.has(identity)) this.#testedPairs.add(identity)
    }
    return [...pairs.values()]
  }

  /** Call this after the last method has returned. */
  async close(): Promise<void> {
    if (this.#idle.length > 0 && this.#idle.length === this.#threads.length) await this.#call('finalize', [])
    await Promise.all(this.#threads.map((thread) => thread.terminate()))
  }

  async #canSign({ key, ...name }: PublicKey): Promise<boolean> {
    const message = Buffer.from(`self-test ${randomBytes(16).toString('hex')}`)
    try {
      return verify('sha256', message, { key, dsaEncoding: 'ieee-p1363' }, await this.sign(name, message))
    } catch (error) {
      if (error instanceof HsmError && error.kind === 'no-such-key') return false
      throw error
    }
  }

  /** A few attempts with a wrong password lock the user, so a refusal is final. */
  async #logIn(): Promise<Handles> {
    if (this.#loginRefusal) throw this.#loginRefusal
    await this.#call('logIn', []).catch((error: Error) => {
      if (!WRONG_PIN.includes(codeOf(error))) throw error
      throw (this.#loginRefusal = new HsmError('login-refused', `The login was refused: ${error.message}`))
    })
    return new Map()
  }

  /** Repeats the work with backoff and jitter, and replaces only what an error says is lost. */
  #retry<T>(work: (attempt: Attempt) => Promise<T>): Promise<T> {
    const { timeoutMillis = 10_000 } = this.#options
    const deadline = new AbortController()
    const { signal } = deadline
    let lastError = 'no answer'

    const repeat = async (): Promise<T> => {
      for (let pauseMillis = 50; ; pauseMillis = Math.min(2 * pauseMillis, 1000)) {
        const login = this.#login.get(signal, () => this.#logIn())
        let handles: Handles | undefined
        try {
          handles = await login
          return await work({ handles, signal })
        } catch (error) {
          if (!(error instanceof p11.Pkcs11Error)) throw error
          const { code, message } = error
          if (LOST_LOGIN.includes(code)) this.#login.forget(login)
          if (LOST_HANDLES.includes(code)) handles?.clear()
          if (code === p11.CKR_ENCRYPTED_DATA_INVALID) throw new HsmError('invalid-ciphertext', message)
          if (!TRANSIENT.includes(code)) throw new HsmError('refused', `CloudHSM refused the call: ${message}`)
          lastError = message
        }
        await sleep(pauseMillis * (1 + Math.random()), undefined, { signal })
      }
    }

    // A call in a thread cannot be cancelled. At the deadline, the caller stops waiting for it.
    const { promise: expired, reject } = Promise.withResolvers<never>()
    const timer = setTimeout(() => {
      reject(new HsmError('unavailable', `CloudHSM was unavailable for ${timeoutMillis} ms: ${lastError}`))
      deadline.abort()
    }, timeoutMillis)
    return Promise.race([expired, repeat()]).finally(() => clearTimeout(timer))
  }

  /** Searches once for each key. While only one HSM is left, a handle from before works, and the result of a new search does not. */
  #findKey({ handles, signal }: Attempt, keyClass: number, name: KeyName): Promise<Handle> {
    const search = handles.getOrInsertComputed(JSON.stringify([keyClass, name.label, name.id]), () => new SharedCall())
    return search.get(signal, async () => {
      const [key, ...others] = await this.#call('find', [keyClass, name])
      if (!key) throw new HsmError('no-such-key', `The crypto user has no key with the label ${name.label}.`)
      if (others.length > 0) throw new HsmError('refused', `Several keys have the label ${name.label}.`)
      return key
    })
  }

  async #logUse<T>(name: KeyName, operation: string, call: Promise<T>): Promise<T> {
    const result = await call.then(
      () => 'ok',
      (error: Error) => error.message,
    )
    this.#options.onKeyUse({ label: name.label, ...(name.id && { id: name.id }), operation, result })
    return call
  }

  /** Runs one of `createCalls` in a free thread. */
  async #call<Name extends keyof Calls>(
    name: Name,
    args: Parameters<Calls[Name]>,
    signal?: AbortSignal,
  ): Promise<ReturnType<Calls[Name]>> {
    signal?.throwIfAborted()
    const thread = this.#idle.pop() ?? this.#startThread() ?? (await this.#waitForThread(signal))
    thread.postMessage({ name, args } satisfies Request, [])
    const [reply] = (await once(thread, 'message')) as [Reply]
    const [next] = this.#waiting
    if (next) next(thread)
    else this.#idle.push(thread)
    if ('value' in reply) return reply.value as ReturnType<Calls[Name]>
    throw reply.code === p11.CKR_OK ? new Error(reply.message) : new p11.Pkcs11Error(reply.message, reply.code)
  }

  #startThread(): Worker | undefined {
    const { library, pin, sessions = 4 } = this.#options
    if (this.#threads.length >= sessions) return undefined
    const thread = new Worker(import.meta.filename, { workerData: { hsmThread: { library, pin } } })
    this.#threads.push(thread)
    return thread
  }

  async #waitForThread(signal?: AbortSignal): Promise<Worker> {
    const { promise, resolve, reject } = Promise.withResolvers<Worker>()
    const take = (thread: Worker): void => {
      this.#waiting.delete(take)
      resolve(thread)
    }
    const giveUp = (): void => {
      this.#waiting.delete(take)
      reject(new Error('No session became free.'))
    }
    this.#waiting.add(take)
    signal?.addEventListener('abort', giveUp)
    return promise.finally(() => signal?.removeEventListener('abort', giveUp))
  }
}

// The rest of this file runs in the threads. Add your own mechanisms to `createCalls`.

function ignoring(codes: number[], call: () => void): void {
  try {
    call()
  } catch (error) {
    if (!codes.includes(codeOf(error))) throw error
  }
}

function createCalls(library: p11.PKCS11, pin: string, session: () => Buffer) {
  const toTemplate = ({ label, id }: KeyName): p11.Template => [
    { type: p11.CKA_LABEL, value: label },
    ...(id === undefined ? [] : [{ type: p11.CKA_ID, value: Buffer.from(id, 'hex') }]),
  ]
  const gcm = (iv: Buffer): p11.Mechanism => {
    const parameter: p11.AesGCM = { type: p11.CK_PARAMS_AES_GCM_v240, iv, ivBits: 8 * IV_BYTES, tagBits: 8 * TAG_BYTES }
    return { mechanism: p11.CKM_AES_GCM, parameter }
  }

  function search(template: p11.Template): Buffer[] {
    const found: Buffer[] = []
    library.C_FindObjectsInit(session(), template)
    try {
      for (let keys; (keys = library.C_FindObjects(session(), 100)).length > 0;) found.push(...keys)
    } finally {
      // An error may have ended the search already.
      ignoring([p11.CKR_OPERATION_NOT_INITIALIZED], () => library.C_FindObjectsFinal(session()))
    }
    // A search without a login succeeds, and finds nothing.
    if (library.C_GetSessionInfo(session()).state !== CKS_RW_USER_FUNCTIONS) {
      throw new p11.Pkcs11Error('CKR_USER_NOT_LOGGED_IN', p11.CKR_USER_NOT_LOGGED_IN)
    }
    return found
  }

  return {
    logIn(): void {
      ignoring([p11.CKR_CRYPTOKI_ALREADY_INITIALIZED], () => library.C_Initialize({ flags: p11.CKF_OS_LOCKING_OK }))
      ignoring([p11.CKR_USER_ALREADY_LOGGED_IN], () => library.C_Login(session(), p11.CKU_USER, pin))
    },

    finalize: (): void => ignoring([p11.CKR_CRYPTOKI_NOT_INITIALIZED, ...LOST_CALL], () => library.C_Finalize()),

    find: (keyClass: number, name: KeyName): Handle[] =>
      search([{ type: p11.CKA_CLASS, value: keyClass }, ...toTemplate(name)]),

    listPublicKeys: (labelPrefix: string): PublicKey[] =>
      search([
        { type: p11.CKA_CLASS, value: p11.CKO_PUBLIC_KEY },
        { type: p11.CKA_KEY_TYPE, value: p11.CKK_EC },
      ]).flatMap((handle) => {
        const types = [p11.CKA_LABEL, p11.CKA_ID, p11.CKA_EC_PARAMS, p11.CKA_EC_POINT].map((type) => ({ type }))
        const [label, id, curve, point] = library
          .C_GetAttributeValue(session(), handle, types)
          .map((each) => each.value)
        if (!label?.toString().startsWith(labelPrefix) || !id || !point || !curve?.equals(P256)) return []
        const [x, y] = [point.subarray(-64, -32).toString('base64url'), point.subarray(-32).toString('base64url')]
        const key = createPublicKey({ format: 'jwk', key: { kty: 'EC', crv: 'P-256', x, y } })
        return [{ label: label.toString(), id: id.toString('hex'), key }]
      }),

    generateKeyPair(name: KeyName): void {
      const both = [{ type: p11.CKA_TOKEN, value: true }, ...toTemplate(name)]
      library.C_GenerateKeyPair(
        session(),
        { mechanism: p11.CKM_EC_KEY_PAIR_GEN },
        [...both, { type: p11.CKA_EC_PARAMS, value: P256 }, { type: p11.CKA_VERIFY, value: true }],
        [...both, { type: p11.CKA_SIGN, value: true }, { type: p11.CKA_EXTRACTABLE, value: false }],
      )
    },

    destroy: (key: Handle): void => library.C_DestroyObject(session(), Buffer.from(key)),

    sign(key: Handle, digest: Uint8Array): Uint8Array {
      library.C_SignInit(session(), { mechanism: p11.CKM_ECDSA }, Buffer.from(key))
      return library.C_Sign(session(), Buffer.from(digest), Buffer.alloc(64))
    },

    encrypt(key: Handle, plaintext: Uint8Array): Encrypted {
      // CloudHSM refuses an IV of your own. It takes zeros, and overwrites them with the IV that it has generated.
      const iv = Buffer.alloc(IV_BYTES)
      library.C_EncryptInit(session(), gcm(iv), Buffer.from(key))
      const output = library.C_Encrypt(session(), Buffer.from(plaintext), Buffer.alloc(plaintext.length + TAG_BYTES))
      if (iv.every((byte) => byte === 0)) throw new Error("The library returned no IV, so it is not CloudHSM's.")
      return { iv, ciphertext: output.subarray(0, -TAG_BYTES), tag: output.subarray(-TAG_BYTES) }
    },

    decrypt(key: Handle, { iv, ciphertext, tag }: Encrypted): Uint8Array {
      const [parameter, input] = [gcm(Buffer.from(iv)), Buffer.concat([ciphertext, tag])]
      library.C_DecryptInit(session(), parameter, Buffer.from(key))
      return library.C_Decrypt(session(), input, Buffer.alloc(input.length))
    },
  }
}

function serveCalls(port: MessagePort, options: Pick<HsmOptions, 'library' | 'pin'>): void {
  const library = new p11.PKCS11()
  library.load(options.library)
  let session: Buffer | undefined

  function openSession(): Buffer {
    const [slot] = library.C_GetSlotList(true)
    if (!slot) throw new p11.Pkcs11Error('CKR_TOKEN_NOT_PRESENT', p11.CKR_TOKEN_NOT_PRESENT)
    return library.C_OpenSession(slot, p11.CKF_SERIAL_SESSION | p11.CKF_RW_SESSION)
  }

  const calls = createCalls(library, options.pin, () => (session ??= openSession()))
  port.on('message', ({ name, args }: Request) => {
    try {
      port.postMessage({ value: Reflect.apply(calls[name], calls, args) } satisfies Reply)
    } catch (error) {
      // Other errors keep the session, because closing the last one ends the login.
      if (session && LOST_SESSION.includes(codeOf(error))) {
        const lost = session
        session = undefined
        ignoring(TRANSIENT, () => library.C_CloseSession(lost))
      }
      port.postMessage({ message: (error as Error).message, code: codeOf(error) } satisfies Reply)
    }
  })
}

if (parentPort && workerData?.hsmThread) serveCalls(parentPort, workerData.hsmThread)
