/**
 * `offered.txt` is a snapshot of the documented interface, so that a removal shows in review. Each line is a fact: a kind, a subject and
 * a claim, with tabs between them. Every fact is written so that an addition only adds lines.
 */

import type { ExecutionContext } from 'ava'
import { read } from '../../support/repository.ts'

const OFFERED_FILE = 'test/released/offered.txt'

/** The kinds of facts, by the test that checks them. */
export const KINDS = {
  declared: [
    'aws',
    'command',
    'finding',
    'name',
    'openapi',
    'option',
    'pkcs11',
    'pytest',
    'scenario',
    'setting',
    'variable',
  ],
  exported: ['export'],
  java: ['java'],
  observed: ['csv', 'env', 'exit', 'id', 'json', 'metric'],
} as const

/** The contents of `traffic` describe the last few seconds, and are free to change. */
export const DIAGNOSTIC = /\.traffic[.[<]/

type Kind = (typeof KINDS)[keyof typeof KINDS][number]
export type Facts = ReadonlyArray<string>

export const fact = (kind: Kind, subject: string, claim: string): string => `${kind}\t${subject}\t${claim}`

/** The claim that a user must give these names, and no others. */
export const needs = (names: ReadonlyArray<string>): string => `needs ${names.toSorted().join(',') || '-'}`

export const sortedFacts = (facts: Facts): Facts => [...new Set(facts)].toSorted()

export const snapshotFacts = (): Facts => read(OFFERED_FILE).split('\n').slice(0, -1)

/** Asserts that the snapshot has exactly these facts of these kinds. */
export const assertOffered = (t: ExecutionContext, kinds: ReadonlyArray<string>, facts: Facts): void => {
  const stored = new Set(snapshotFacts().filter((line) => kinds.some((kind) => line.startsWith(`${kind}\t`))))
  const current = new Set(facts)
  const changes = [
    ...[...stored.difference(current)].map((line) => `- ${line}`),
    ...[...current.difference(stored)].map((line) => `+ ${line}`),
  ]
  const advice = `${OFFERED_FILE} differs from hsmlab. If the change is intended, run: npm run docs:offered`
  t.is(changes.length, 0, [advice, ...changes].join('\n'))
}
