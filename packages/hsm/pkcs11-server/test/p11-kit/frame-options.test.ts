import test from 'ava'
import { utf8Bytes } from '@hsmlab/base'
import { readFrameOptions } from '../../src/p11-kit/frame-options.ts'

test('a program name is kept short and printable, and unknown options are ignored', (t) => {
  const read = (text: string) => readFrameOptions(utf8Bytes(text))
  t.deepEqual(read('program a\u001B[2J\nb'), { program: 'a?[2J?b' })
  t.is(read(`program ${'x'.repeat(300)}`).program?.length, 64)
  t.deepEqual([read('program '), read('client'), readFrameOptions(Uint8Array.of(0xff))], [{}, {}, {}])
})
