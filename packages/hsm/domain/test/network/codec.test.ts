import { readFileSync } from 'node:fs'
import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { utf8Bytes, utf8Text } from '@hsmlab/base'
import {
  canonicalControlPlane,
  decodeControlFact,
  emptyControlPlane,
  encodeControlFact,
  evolveControl,
} from '../../src/cluster/index.ts'

const golden = (name: string) => readFileSync(new URL(`golden/${name}`, import.meta.url), 'utf8')
const linesOf = (name: string) => golden(`${name}.jsonl`).trim().split('\n')

/** The golden logs of the releases that introduced these events, and the number of event types in each. */
const logs = [
  ['v1', 18],
  ['surroundings-v1', 22],
] as const

for (const [name, types] of logs) {
  const lines = linesOf(name)

  test(`the golden log ${name} folds to the recorded state`, (t) => {
    const read = lines
      .map((line) => decodeControlFact(utf8Bytes(line)))
      .flatMap((fact) => (E.isRight(fact) ? [fact.right] : []))
    t.is(read.length, lines.length)
    t.is(canonicalControlPlane(read.reduce(evolveControl, emptyControlPlane)), golden(`${name}.state.txt`).trim())
  })

  test(`the golden log ${name} has every event type of its release`, (t) => {
    const found = new Set(lines.map((line) => String((JSON.parse(line) as { type: unknown }).type)))
    t.is(found.size, types)
  })

  test(`the current encoder reproduces the golden log ${name}`, (t) => {
    for (const line of lines) {
      const fact = decodeControlFact(utf8Bytes(line))
      t.is(E.isRight(fact) ? utf8Text(encodeControlFact(fact.right)) : undefined, line)
    }
  })
}
