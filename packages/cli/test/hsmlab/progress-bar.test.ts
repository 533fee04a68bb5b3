import { Writable } from 'node:stream'
import test from 'ava'
import { progressOn } from '../../src/hsmlab/chaos/progress.ts'
import { progressBar } from '../../src/hsmlab/progress-bar.ts'

const terminal = () => {
  let text = ''
  const write = (chunk: Buffer, _: unknown, done: () => void) => {
    text += chunk.toString().replaceAll('\u001b', '^')
    done()
  }
  return { stream: Object.assign(new Writable({ write }), { isTTY: true, columns: 80 }), written: () => text }
}

test('a bar fits the terminal, and changes none of its modes', (t) => {
  const { stream, written } = terminal()
  const bar = progressBar(stream, '{text}')
  bar.show(1, 2, 'x'.repeat(100))
  bar.stop()
  t.is(/x+/.exec(written())?.[0].length, 80)
  t.false(written().includes('^[?'))
})

test('a bar that ends does not move the cursor back over a warning', (t) => {
  const { stream, written } = terminal()
  const bar = progressBar(stream, '{bar}')
  bar.show(1, 2)
  stream.write('a warning\n')
  bar.stop()
  t.regex(written(), /a warning\n.*\^7.*\^8/)
})

test('a bar returns after it was hidden, but not after it was stopped', (t) => {
  const { stream, written } = terminal()
  const bar = progressBar(stream, '<{value}>')
  for (const [done, end] of [bar.hide, bar.stop, bar.stop].entries()) {
    bar.show(done, 3)
    end()
  }
  t.deepEqual(written().match(/<\d>/g), ['<0>', '<1>'])
})

test("a terminal gets a scenario's last event in full", (t) => {
  const { stream, written } = terminal()
  const progress = progressOn(stream, { name: 'outage', duration: 8000 })
  progress.onEvent({ at: 0, kind: 'phase', text: 'x'.repeat(100) })
  progress.stop()
  t.regex(written(), /--- x{100}\n/)
})
