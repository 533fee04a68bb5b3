import { utf8Text } from '@hsmlab/base'

/** What our module reports about the searches that it answers locally. */
export type SearchOption = Readonly<{
  /** The number of calls that it has answered since its last report. */
  localCalls: number
  /** The program has ended the previous search of the request's session. */
  hasEnded: boolean
  /** The response to C_FindObjectsInit may include the first objects. */
  wantsObjects: boolean
}>

/** The frame options that our module and the JCE provider send. */
export type FrameOptions = Readonly<{
  program?: string
  script?: string
  tool?: string
  isLaterPart?: true
  isResumed?: true
  isReplayed?: true
  search?: SearchOption
}>

export const PROGRAM = 'program '
/** Precedes the program's name if a running program connects again. */
export const RESUMED = 'resumed '
const LATER_PART = 'later part'
/** The client library makes the call by itself, to restore its sessions, login or handles on a new connection. */
const REPLAYED = 'replayed'
const SEARCH = /^search (\d{1,10})( ended)?( objects)?$/
const NAME_LENGTH_MAX = 64

/** Control characters are removed from the program name, because it is displayed to users. */
const printable = (name: string): string =>
  Array.from(name.replaceAll(/[\p{C}\p{Zl}\p{Zp}]/gu, '?'))
    .slice(0, NAME_LENGTH_MAX)
    .join('')
    .trim()

/** The executable may be followed by the client SDK and by the script that it runs, each after a zero byte. */
const programIn = (text: string): FrameOptions => {
  if (!text.startsWith(PROGRAM)) return {}
  const [program, tool, script] = text.slice(PROGRAM.length).split('\0', 3).map(printable)
  return { ...(program && { program }), ...(tool && { tool }), ...(script && { script }) }
}

export const readFrameOptions = (bytes: Uint8Array): FrameOptions => {
  // The name of a script may have another encoding.
  const text = utf8Text(bytes) ?? utf8Text(bytes.subarray(0, Math.max(bytes.lastIndexOf(0), 0))) ?? ''
  if (text === LATER_PART) return { isLaterPart: true }
  if (text === REPLAYED) return { isReplayed: true }
  const [, count, ended, objects] = SEARCH.exec(text) ?? []
  if (count !== undefined)
    return { search: { localCalls: Number(count), hasEnded: ended !== undefined, wantsObjects: objects !== undefined } }
  return text.startsWith(RESUMED) ? { ...programIn(text.slice(RESUMED.length)), isResumed: true } : programIn(text)
}
