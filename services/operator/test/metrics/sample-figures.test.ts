import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { memoryLogger, virtualClock } from '@hsmlab/ports/memory'
import { sampleFigures } from '../../src/metrics/sample-figures.ts'

test('the cause of a gap in the charts is logged once, and again when it returns', async (t) => {
  const [clock, logger] = [virtualClock(), memoryLogger()]
  let isBroken = true
  const source = () => {
    if (isBroken) throw new Error('no source')
    return []
  }
  const stop = sampleFigures({ clock, logger }, [source], async () => E.left({ code: 'Full', message: 'no room' }))
  for (isBroken of [true, false, true]) await clock.advance(20_000)
  stop()
  t.deepEqual(
    logger.lines.map(({ fields }) => fields['cause']),
    ['no source', 'no room', 'no source'],
  )
})
