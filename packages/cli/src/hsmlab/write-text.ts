import type { Writable } from 'node:stream'
import { parseJson, visibleJson, visibleLines } from '@hsmlab/base'
import { withRealCodes } from './colour.ts'
import { fitText } from './layout/fit-text.ts'
import { LINE_WIDTH } from './table.ts'

type HintFilter = (text: string) => string

/** The settings are kept on the stream, because a light command may load a second copy of this module. */
type TextStream = Pick<Writable, 'write'> &
  Readonly<{ isTTY?: boolean; columns?: number }> & { hsmlabHintFilter?: HintFilter; hsmlabIsFitted?: true }

/** Makes all further text for this stream fit its width, if it is a terminal. */
export const fitToTerminal = (stream: TextStream): void => void (stream.hsmlabIsFitted = true)

/** The columns that text for `stream` may take. `undefined`: lines stay whole. A terminal that does not know its size reports 0. */
export const fittedWidth = (stream: TextStream | undefined): number | undefined =>
  stream?.isTTY === true && stream.hsmlabIsFitted ? stream.columns || LINE_WIDTH : undefined

/** Sets the function that completes the hints in all further text for this stream. */
export const setHintFilter = (stream: TextStream, filter: HintFilter): void => void (stream.hsmlabHintFilter = filter)

/** Completes the hints in a text for `stream`. A JSON document is unchanged. */
export const withHints = (text: string, stream?: TextStream): string =>
  text.includes('hsmlab ') && parseJson(text) === undefined ? (stream?.hsmlabHintFilter?.(text) ?? text) : text

/** Prepares text for a terminal: only line feeds and hsmlab's own codes take effect. A JSON document keeps its values. */
export const terminalText = (text: string, stream?: TextStream): string => {
  const escaped = visibleLines(text)
  const width = fittedWidth(stream)
  if ((escaped !== text || width !== undefined) && parseJson(text) !== undefined)
    return escaped === text ? withRealCodes(text) : visibleJson(text)
  const completed = withHints(escaped, stream)
  return withRealCodes(width === undefined ? completed : fitText(completed, width))
}

/** All text for people is written here, because labels, names and the output of programs can contain any character. */
export const writeText = (stream: TextStream, text: string): void => void stream.write(terminalText(text, stream))
