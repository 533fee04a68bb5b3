import * as E from 'fp-ts/lib/Either.js'
import { whenDone } from '../call-result.ts'
import { type Call, CALLS } from './calls.ts'
import type { Request } from './served-calls.ts'

/** HELD_OBJECTS_MAX of our module, which takes a shorter list for the whole result. */
const FIRST_OBJECTS_MAX = 16

const INIT_WITH_OBJECTS: Call = {
  ...CALLS.C_FindObjectsInit,
  writeResponse: (writer, objects: ReadonlyArray<number> | undefined) => {
    if (objects !== undefined) CALLS.C_FindObjects.writeResponse(writer, objects)
  },
}

/**
 * Adds the first objects to the response to C_FindObjectsInit, so that our module can answer the rest of the search. The search stays
 * active. If the objects cannot be read, the response has none, and the program's own C_FindObjects gets the error.
 */
export const withFirstObjects = (request: Request): Request => {
  const { name, handler } = request.served
  if (name !== 'C_FindObjectsInit' || handler === undefined) return request
  const search: typeof handler = (connection, session, template) =>
    whenDone(handler(connection, session, template), (begun) =>
      E.isLeft(begun)
        ? begun
        : whenDone(connection.C_FindObjects(session as number, FIRST_OBJECTS_MAX), (found) =>
            E.isLeft(found) ? begun : found,
          ),
    )
  return { served: { name, call: INIT_WITH_OBJECTS, handler: search }, values: request.values }
}
