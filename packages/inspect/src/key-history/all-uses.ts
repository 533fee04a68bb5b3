import { SESSION_KEYS } from '@hsmlab/client-proxy/key-uses'
import { handleText, labelOf } from '../keys/hsm-key.ts'
import type { KeyIndex } from '../keys/key-index.ts'
import type { Logs } from '../logs/log-source.ts'
import { isWithin, type Span } from '../replay/when.ts'
import type { KeyHistory, HistoryLine } from './history.ts'
import { byTime } from './build-key-history.ts'
import { totalsOf } from './totals.ts'
import { calledLines, countedLines } from './use-lines.ts'

/** The uses of all keys by programs and KMS callers. `names` maps the `key` of a line to the key's label or alias. */
export type AllUses = Pick<KeyHistory, 'lines' | 'totals' | 'usesCountedSinceMicros' | 'gaps' | 'broken'> &
  Readonly<{ names: ReadonlyMap<string, string> }>

/** Calls that only read a key's description are left out. An HSM's key is named `CLUSTER/HANDLE`. */
export const allUsesIn = async (logs: Logs, index: KeyIndex, span: Span): Promise<AllUses> => {
  const calls: HistoryLine[] = []
  const called = await calledLines(logs, '"kms.amazonaws.com"', span, (line) => {
    if (line.kind !== 'read' && isWithin(span, line.atMicros)) calls.push(line)
  })
  const counted = await countedLines(logs, index.moves, span, ({ clusterId, handle }) => ({
    key: `${clusterId}/${handle === SESSION_KEYS ? 'session keys' : handleText(handle)}`,
    sinceMicros: index.hsmKey(clusterId, handle)?.made?.atMicros ?? 0,
  }))
  const lines = calls.concat(counted.lines).sort(byTime)
  return {
    lines,
    totals: totalsOf(lines),
    names: new Map([
      ...index.hsmKeys.map((key) => [`${key.clusterId}/${handleText(key.handle)}`, labelOf(key)] as const),
      ...index.kmsKeys.map(({ key, aliases }) => [key.arn, aliases.join(', ')] as const),
    ]),
    usesCountedSinceMicros: counted.usesCountedSinceMicros,
    gaps: [...called.gaps, ...counted.gaps],
    broken: [...called.broken, ...counted.broken],
  }
}
