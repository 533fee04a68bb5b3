import { utf8Text } from '@hsmlab/event-sourcing'

/** What our own module or jar says in the options of a frame. Older releases pass over them. */
export type FrameOptions = Readonly<{ program?: string; isLaterPart?: true }>

const PROGRAM = 'program '
const LATER_PART = 'later part'
const NAME_LENGTH_MAX = 64

/** The name is shown to people, so it keeps no control characters. */
export const readFrameOptions = (bytes: Uint8Array): FrameOptions => {
  const text = utf8Text(bytes) ?? ''
  if (text === LATER_PART) return { isLaterPart: true }
  if (!text.startsWith(PROGRAM)) return {}
  const characters = Array.from(text.slice(PROGRAM.length).replaceAll(/[\p{C}\p{Zl}\p{Zp}]/gu, '?'))
  const program = characters.slice(0, NAME_LENGTH_MAX).join('').trim()
  return program === '' ? {} : { program }
}
