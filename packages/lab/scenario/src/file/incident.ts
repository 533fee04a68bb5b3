import { described, object, text, word } from './codecs.ts'

/** Where a fix belongs. */
export const FIX_PLACES = ['program', 'deployment'] as const
export type FixPlace = (typeof FIX_PLACES)[number]

/** Makes a scenario an incident: something that happens on AWS, and that a program or its deployment can survive. */
export const incident = object(
  'incident',
  { source: described('The page or measurement that says that this happens on AWS.', text) },
  {
    fix: described(
      "Replaces hsmlab's advice for lost requests and outages, except for a lost session key or a stale address.",
      text,
    ),
    fixIn: described('Where that fix belongs. Default: program.', word('place of the fix', FIX_PLACES)),
    hitBy: described(
      'By default, only a call that fails or is in flight counts as hit. With "call", so does every call to the HSMs after the first fault.',
      word('kind of hit', ['error', 'call']),
    ),
    needs: described(
      '"server" if the incident cannot hit a command that exits. "configure" if a program survives it only by looking up the addresses of the HSMs again.',
      word('need', ['server', 'configure']),
    ),
  },
)
