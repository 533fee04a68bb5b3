import { LENIENCIES, type ProgramLoss } from '@hsmlab/ports'
import type { CryptokiConnection } from './cryptoki-connection.ts'
import { creationCalls } from './connection/creation-calls.ts'
import { cryptoCalls } from './connection/crypto-calls.ts'
import { libraryCalls } from './connection/library-calls.ts'
import { lose } from './connection/lose.ts'
import { objectCalls } from './connection/object-calls.ts'
import { randomCalls } from './connection/random-calls.ts'
import { sessionCalls } from './connection/session-calls.ts'
import { wrapCalls } from './connection/wrap-calls.ts'
import type { Connection, SharedState } from './connection/state.ts'
import { createClusterFacts } from './session/cluster-facts.ts'
import { handleSource } from './session/handle-source.ts'
import { EMPTY } from './output.ts'
import type { CryptokiConfiguration, CryptokiDependencies } from './settings.ts'

/** Serves PKCS#11 to any number of programs, over any wire protocol. A proxy has a single instance, so session handles are unique. */
export interface Cryptoki {
  /** Opens the library for one program. After C_Finalize, the program may call C_Initialize again. */
  readonly openConnection: (configuration: CryptokiConfiguration) => CryptokiConnection
  /** Injects the fault into every initialized program. Resolves to the number of those programs. */
  readonly lose: (what: ProgramLoss) => Promise<number>
}

export const openCryptoki = (dependencies: CryptokiDependencies): Cryptoki => {
  const shared: SharedState = {
    ...dependencies,
    facts: createClusterFacts(),
    nextHandle: handleSource(dependencies.random),
    programs: new Set(),
  }
  return {
    lose: async (what) => (await Promise.all([...shared.programs].map((each) => lose(each, what)))).length,
    openConnection: ({ clients, whyNone, refusal, release, needs, settings, ofClusters = [] }) => {
      const connection: Connection = {
        shared,
        clients,
        whyNone,
        refusal,
        release,
        needs,
        settings,
        ofClusters,
        program: undefined,
        initialized: false,
        hasReadTokenInfo: false,
        hasWideSlots: false,
        isClosed: false,
        objectSeed: EMPTY,
        tokens: new Map(),
        sessions: new Map(),
      }
      return {
        ...libraryCalls(connection),
        ...sessionCalls(connection),
        ...objectCalls(connection),
        ...creationCalls(connection),
        ...wrapCalls(connection),
        ...cryptoCalls(connection),
        ...randomCalls(connection),
        lose: (what) => lose(connection, what),
        nameProgram: (program) => {
          connection.program = program
        },
        state: () => {
          let sessionKeys = 0
          for (const { objects } of connection.tokens.values()) sessionKeys += objects.sessionObjectCount()
          return { program: connection.program, sessions: connection.sessions.size, sessionKeys }
        },
        keyOf: (session, object) => connection.sessions.get(session)?.token.objects.key(object),
        latestKey: (session, operation) => connection.sessions.get(session)?.keys[operation],
        latestMechanism: (session, operation) => connection.sessions.get(session)?.mechanisms[operation],
        userOf: (session) => connection.sessions.get(session)?.token.application.loggedIn()?.username,
        countRefusal: (handle, operation, object, failure) => {
          const session = connection.sessions.get(handle)
          const key = object === undefined ? session?.keys[operation] : session?.token.objects.key(object)
          if (key !== undefined) session?.token.application.beginUse(operation, key.handle)(failure)
        },
        isInitialized: () => connection.initialized,
        isLaterPart: (handle) => connection.sessions.get(handle)?.isLaterPart === true,
        refusesLeniency: (name) => {
          const leniency = LENIENCIES.find((each) => each === name.replace(/^\?/, ''))
          // The module keeps such a session in strict mode too. It refuses slot 1 only after it has listed another number.
          if (name === 'slot-number' && settings.strictness.enforces(name))
            settings.strictness.noteExtension('unlisted-slot')
          return leniency !== undefined && settings.strictness[leniency === name ? 'refuses' : 'enforces'](leniency)
        },
        onLoss: (listener) => void (connection.onLoss = listener),
        markLaterPart: (handle) => {
          const session = connection.sessions.get(handle)
          if (session !== undefined) session.isLaterPart = true
        },
      }
    },
  }
}
