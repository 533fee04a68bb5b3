/**
 * `offered.txt` lists what the releases have offered. Each line is a fact: a kind, a subject and a claim, with tabs between them.
 *
 * A copy that one regenerates cannot tell an addition from a break. The tests therefore collect the facts of the current build, and
 * require each released line among them. Every fact is written so that an addition only adds lines. The exception is a limit on input,
 * such as `max 28` or `needs at,zone`: it also holds if the current limit is looser.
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

export const releasedFacts = (): Facts => read(OFFERED_FILE).split('\n').slice(0, -1)

const LIMITS: Readonly<Record<string, (released: string, current: string) => boolean>> = {
  min: (released, current) => Number(current) <= Number(released),
  max: (released, current) => Number(current) >= Number(released),
  needs: (released, current) =>
    current === '-' || current.split(',').every((name) => released.split(',').includes(name)),
}

const holds = (claim: string, current: ReadonlyArray<string>): boolean => {
  const [name = '', value = ''] = claim.split(' ')
  const isLooser = Object.hasOwn(LIMITS, name) ? LIMITS[name] : undefined
  if (isLooser === undefined) return current.includes(claim)
  const limits = current.filter((each) => each.startsWith(`${name} `))
  return limits.length === 0 ? current.length > 0 : limits.some((each) => isLooser(value, each.slice(name.length + 1)))
}

const split = (line: string): readonly [subject: string, claim: string] => {
  const at = line.lastIndexOf('\t')
  return [line.slice(0, at), line.slice(at + 1)]
}

/** The released lines that no longer hold, each with the new claims about its subject. */
export const brokenFacts = (released: Facts, current: Facts): ReadonlyArray<string> => {
  const claims = new Map<string, string[]>()
  for (const [subject, claim] of sortedFacts(current).map(split))
    claims.set(subject, [...(claims.get(subject) ?? []), claim])
  const known = new Set(released)
  return released.flatMap((line) => {
    const [subject, claim] = split(line)
    const now = claims.get(subject) ?? []
    if (holds(claim, now)) return []
    const added = now.filter((each) => !known.has(`${subject}\t${each}`))
    return added.length === 0 ? line : `${line}\t(now: ${added.join('; ')})`
  })
}

export const brokenText = (broken: ReadonlyArray<string>): string =>
  `These lines of ${OFFERED_FILE} no longer hold. Users rely on them, so restore the behaviour:\n${broken.join('\n')}`

/** Asserts that every released line of these kinds holds. */
export const assertOffered = (t: ExecutionContext, kinds: ReadonlyArray<string>, current: Facts): void => {
  const released = releasedFacts().filter((line) => kinds.some((kind) => line.startsWith(`${kind}\t`)))
  const broken = brokenFacts(released, current)
  if (broken.length > 0) t.fail(brokenText(broken))
  else t.true(released.length > 0)
}
