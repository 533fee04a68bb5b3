/**
 * Fits text to a terminal, when it is written.
 *
 * A command cannot do that while it builds its text: most messages come from other packages, hints get their folder later, and a pipe must
 * get whole lines. So commands build whole lines, `textTable` marks its cells, and this last step breaks whatever is too wide.
 */

import { CELL_MARK, fitTable, TABLE_MARK } from './fit-table.ts'
import { wrapLine } from './wrap-line.ts'

/** `width` is in columns. */
export const fitText = (text: string, width: number): string => {
  const blocks: Array<string | string[]> = []
  for (const line of text.split('\n')) {
    const last = blocks.at(-1)
    if (!line.includes(CELL_MARK)) blocks.push(line)
    else if (Array.isArray(last) && !line.includes(TABLE_MARK)) last.push(line)
    else blocks.push([line])
  }
  return blocks.flatMap((block) => (Array.isArray(block) ? fitTable(block, width) : wrapLine(block, width))).join('\n')
}
