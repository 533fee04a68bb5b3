import test from 'ava'
import type { Finding, FindingsReport } from '@hsmlab/audit'
import { findingsText } from '../../src/hsmlab/audit/findings-text.ts'
import { colourFor } from '../../src/hsmlab/colour.ts'
import { terminalText } from '../../src/hsmlab/write-text.ts'

const exported = (name: string, clusterId: string): Finding => ({
  id: `exported-key/${clusterId}/${name.length}`,
  rule: 'exported-key',
  severity: 'high',
  title: 'A key has left',
  subject: { kind: 'hsm-key', id: '', name, clusterId },
  message: `The key ${name} was wrapped. That is unsafe.`,
  who: `the owner of ${name}`,
  evidence: [{ text: `wrapped ${name}` }],
  mend: { text: 'Replace it.', commands: [`replace ${name}`] },
})

const textOf = (findings: ReadonlyArray<Finding>, more: Partial<FindingsReport> = {}): string =>
  terminalText(
    findingsText(
      { atMicros: 0, findings, accepted: [], stale: [], notes: [], broken: [], ...more },
      {},
      colourFor(false, {}),
    ),
  )

test('findings start with an overview, share their common text, and keep their own evidence and commands', (t) => {
  t.deepEqual(
    textOf([exported('may', 'one'), exported('june', 'one')])
      .split('\n')
      .slice(0, 16),
    [
      '2 findings: 2 high.',
      '  HIGH  exported-key  2  may and june',
      '',
      'HIGH  exported-key: A key has left',
      '  That is unsafe.',
      '  Fix       Replace it.',
      ...['may', 'june'].flatMap((name) => [
        `  ${name}  exported-key/one/${name.length}`,
        `    The key ${name} was wrapped.`,
        `    Who       the owner of ${name}`,
        `    Evidence  wrapped ${name}`,
        `    Run       replace ${name}`,
      ]),
    ],
  )
})

test('findings name the cluster if there are several', (t) => {
  t.regex(
    textOf([exported('may', 'one'), exported('may', 'two')]),
    /2  may in one and may in two\n[^]*\n  may in two  /,
  )
})

test('a moved clock is noted, also without findings', (t) => {
  for (const findings of [[], [exported('may', 'one')]]) {
    t.regex(textOf(findings, { aheadMicros: 86_400e6 }), /clock was moved forward/)
    t.notRegex(textOf(findings), /clock/)
  }
})
