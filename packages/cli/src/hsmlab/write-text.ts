import type { Writable } from 'node:stream'
import { parseJson } from '@hsmlab/event-sourcing'
import { visibleJson, visibleLines } from '@hsmlab/user-files'
import { withRealCodes } from './colour.ts'

type HintFilter = (text: string) => string

/** The filter is kept on the stream, because a light command may load a second copy of this module. */
type TextStream = Pick<Writable, 'write'> & { hsmlabHintFilter?: HintFilter }

/** Sets the function that completes the hints in all further text for this stream. */
export const setHintFilter = (stream: TextStream, filter: HintFilter): void => void (stream.hsmlabHintFilter = filter)

/** Completes the hints in a text for `stream`. A JSON document is unchanged. */
export const withHints = (text: string, stream?: TextStream): string =>
  text.includes('hsmlab ') && parseJson(text) === undefined ? (stream?.hsmlabHintFilter?.(text) ?? text) : text

/** Prepares text for a terminal: only line feeds and hsmlab's own codes take effect. A JSON document keeps its values. */
export const terminalText = (text: string, stream?: TextStream): string => {
  const escaped = visibleLines(text)
  if (escaped !== text && parseJson(text) !== undefined) return visibleJson(text)
  return withRealCodes(withHints(escaped, stream))
}

/** All text for people is written here, because labels, names and the output of programs can contain any character. */
export const writeText = (stream: TextStream, text: string): void => void stream.write(terminalText(text, stream))
