import { utf8Text } from '@hsmlab/event-sourcing'

/** The frame options that our module and the JCE provider send. Older releases ignore them. */
export type FrameOptions = Readonly<{ program?: string; isLaterPart?: true; isResumed?: true; isReplayed?: true }>

const PROGRAM = 'program '
/** Precedes the program's name if a running program connects again. */
export const RESUMED = 'resumed '
const LATER_PART = 'later part'
/** The client library makes the call by itself, to restore its sessions, login or handles on a new connection. */
const REPLAYED = 'replayed'
const NAME_LENGTH_MAX = 64

/** Control characters are removed from the program name, because it is displayed to users. */
const programIn = (text: string): FrameOptions => {
  if (!text.startsWith(PROGRAM)) return {}
  const characters = Array.from(text.slice(PROGRAM.length).replaceAll(/[\p{C}\p{Zl}\p{Zp}]/gu, '?'))
  const program = characters.slice(0, NAME_LENGTH_MAX).join('').trim()
  return program === '' ? {} : { program }
}

export const readFrameOptions = (bytes: Uint8Array): FrameOptions => {
  const text = utf8Text(bytes) ?? ''
  if (text === LATER_PART) return { isLaterPart: true }
  if (text === REPLAYED) return { isReplayed: true }
  return text.startsWith(RESUMED) ? { ...programIn(text.slice(RESUMED.length)), isResumed: true } : programIn(text)
}
