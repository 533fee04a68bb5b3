import { withFile } from '../system/index.ts'

const BLOCK_BYTES = 65_536
const LINE_END = 0x0a

/** The newest lines of a file, and the position after them. An unfinished line is left out. */
export type Tail = Readonly<{ lines: ReadonlyArray<string>; end: number }>

/** Reads the last `count` lines. Rejects when the file cannot be read. */
export const lastLines = (path: string, count: number): Promise<Tail> =>
  withFile(path, 'r', async (file) => {
    let from = (await file.stat()).size
    const blocks: Buffer[] = []
    let ends = 0
    while (from > 0 && ends <= count) {
      const size = Math.min(BLOCK_BYTES, from)
      from -= size
      const { buffer, bytesRead } = await file.read(Buffer.alloc(size), 0, size, from)
      const block = buffer.subarray(0, bytesRead)
      for (const byte of block) if (byte === LINE_END) ends += 1
      blocks.unshift(block)
    }
    const read = Buffer.concat(blocks)
    const whole = read.subarray(0, read.lastIndexOf(LINE_END) + 1)
    const lines = whole.toString('utf8').split('\n').slice(0, -1)
    return { lines: count === 0 ? [] : lines.slice(-count), end: from + whole.length }
  })
