import { createHash } from 'node:crypto'
import { existsSync, readFileSync } from 'node:fs'
import type { TestFn } from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { utf8Bytes, utf8Text } from '@hsmlab/base'
import type { Fact } from '@hsmlab/event-sourcing'
import { foldOf, type LogDefinition } from '../src/frame/definition.ts'

/**
 * The tests of a service's golden files in `folder`. `v1.jsonl` has records as they were written, and `v1.state.txt` the state
 * that they fold to. A line is never changed: a new event, or a new version of one, adds lines. `snapshots.txt` has the name of the
 * log, its `stateVersion`, and a digest of the snapshots after each record.
 */
export const goldenTests = <State, Event extends Readonly<{ type: string }>>(
  test: TestFn,
  definition: LogDefinition<State, Event>,
  folder: URL,
): void => {
  const { name, facts, empty, evolve, canonical, stateVersion } = definition
  const { stringify, revive } = foldOf(definition).snapshots!
  const read = (file: string): string => {
    const path = new URL(file, folder)
    return existsSync(path) ? readFileSync(path, 'utf8').trim() : ''
  }
  const lines = read('v1.jsonl').split('\n')
  const stored = lines.map((line) => JSON.parse(line) as Readonly<{ type: string; version: number }>)
  const decoded = (): ReadonlyArray<Fact<Event>> =>
    lines.map((line) => {
      const fact = facts.decode(utf8Bytes(line))
      if (E.isLeft(fact)) throw new Error(line)
      return fact.right
    })
  /** The snapshot after each record. `next` makes the state that the following record is applied to. */
  const snapshots = (next: (state: State) => State): ReadonlyArray<string> => {
    let state = empty()
    return decoded().map((fact) => stringify((state = next(evolve(state, fact)))))
  }

  test('the golden log folds to its golden state', (t) => {
    t.is(canonical(decoded().reduce(evolve, empty())), read('v1.state.txt'))
  })

  test('the golden log holds every version of every event', (t) => {
    const wanted = [...facts.versions].flatMap(([type, newest]) =>
      Array.from({ length: newest }, (_, i) => `${type} ${i + 1}`),
    )
    t.deepEqual([...new Set(stored.map(({ type, version }) => `${type} ${version}`))].toSorted(), wanted.toSorted())
  })

  test('events are written as in the golden log', (t) => {
    const isNewest = (_: unknown, at: number): boolean =>
      stored[at]?.version === facts.versions.get(stored[at]?.type ?? '')
    t.deepEqual(
      decoded()
        .filter(isNewest)
        .map((fact) => utf8Text(facts.encode(fact))),
      lines.filter(isNewest),
    )
  })

  test('a start from a snapshot after any record gives the same state as a replay', (t) => {
    const parsed = (texts: ReadonlyArray<string>): unknown => texts.map((text): unknown => JSON.parse(text))
    t.deepEqual(parsed(snapshots((state) => revive(JSON.parse(stringify(state))))), parsed(snapshots((state) => state)))
  })

  test('stateVersion is raised when snapshots change', (t) => {
    const digest = createHash('sha256')
      .update(snapshots((state) => state).join('\n'))
      .digest('hex')
    const line = `${name} ${stateVersion} ${digest}`
    t.is(read('snapshots.txt'), line, `Raise stateVersion, and write the new line to snapshots.txt: ${line}`)
  })
}
