import type { Dependant } from '@hsmlab/aws-kit'

const FAILURES: ReadonlyMap<string, string> = new Map<Dependant['kind'], string>([
  ['bucket', 'uploads with the default key fail'],
  ['EBS default', 'new volumes with the default key fail'],
  ['trail', 'the delivery of log files fails'],
])

/** What fails if a setting's key is unusable. Returns `undefined` for data, which is lost with its key. */
export const settingFailureOf = ({ kind }: Readonly<{ kind: string }>): string | undefined => FAILURES.get(kind)
