import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import * as io from 'io-ts'
import { utf8Text } from '@hsmlab/base'
import { tableFacts } from '../src/index.ts'
import { upcast } from '../src/versioned.ts'

const Named = io.strict({ name: io.string })
const before = tableFacts('a fact', { Opened: Named, Closed: Named })
const today = tableFacts(
  'a fact',
  { Opened: io.strict({ names: io.array(io.string) }), Closed: Named },
  { Opened: [upcast(1, Named, ({ name }) => ({ names: [name] }))] },
)

test('an event with an upcast is written in its next version, and its old records are read', (t) => {
  const event = { type: 'Opened' as const, names: ['a'] }
  t.deepEqual(today.decode(before.encode({ at: 5, event: { type: 'Opened', name: 'a' } })), E.right({ at: 5, event }))
  t.is(utf8Text(today.encode({ at: 5, event })), '{"at":5,"data":{"names":["a"]},"type":"Opened","version":2}')
  t.deepEqual(Object.fromEntries(today.versions), { Opened: 2, Closed: 1 })
})
