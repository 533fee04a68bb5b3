import test from 'ava'
import { memoryLogger } from '@hsmlab/ports/memory'
import { dropCounter } from '../src/drop-counter.ts'

test('every drop is counted without flooding the log', (t) => {
  const logger = memoryLogger()
  const drops = dropCounter(logger, 'a frame was dropped', { hsmId: 'hsm-aaaaaaaaaaa' })
  for (let i = 0; i < 1000; i += 1) drops.add({ why: 'forged' })
  t.is(drops.count(), 1000)
  const lines = logger.lines
  t.is(lines.length, 10)
  t.like(lines[0], { level: 'warn', message: 'a frame was dropped' })
})
