import { object, text, word } from './codecs.ts'

/** Where a fix belongs. */
export const FIX_PLACES = ['program', 'deployment'] as const
export type FixPlace = (typeof FIX_PLACES)[number]

/** Makes a scenario an incident: something that happens on AWS, and that a program or its deployment can survive. */
export const incident = object(
  'incident',
  {
    /** The page or measurement that says that this happens on AWS. */
    source: text,
  },
  {
    /** Replaces hsmlab's advice to retry. */
    fix: text,
    fixIn: word('place of the fix', FIX_PLACES),
    /** `error`: only a call that fails or is in flight is hit. `call`: so is any call to the HSMs after the first fault. */
    hitBy: word('kind of hit', ['error', 'call']),
    /** `server`: a command that exits is not run. `configure`: calls count as hit only if the HSMs' addresses were looked up again. */
    needs: word('need', ['server', 'configure']),
  },
)
