import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { utf8Bytes, utf8Text } from '@hsmlab/base'
import { decodeControlFact, emptyControlPlane, encodeControlFact, evolveControl } from '../src/cluster/index.ts'

const LINE = '{"at":1,"data":{"aheadMicros":691200000000},"type":"TimeMoved","version":1}'

test("the Region's time on the log is read and written as in version 1", (t) => {
  const fact = decodeControlFact(utf8Bytes(LINE))
  if (E.isLeft(fact)) return t.fail(fact.left._tag)
  t.is(utf8Text(encodeControlFact(fact.right)), LINE)
  t.is(evolveControl(emptyControlPlane, fact.right).aheadMicros, 691_200_000_000)
})
