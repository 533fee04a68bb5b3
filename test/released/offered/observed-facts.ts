import type { Owner } from '../../support/instance.ts'
import { DIAGNOSTIC, type Facts } from './facts.ts'
import { instanceFacts } from './instance-facts.ts'
import { runFacts } from './run-facts.ts'

/** These members depend on the machine or its speed, so the snapshot leaves them out. */
const UNSTEADY: ReadonlyArray<RegExp> = [
  DIAGNOSTIC,
  // The calls of the last seconds, and the call that happens to be a typical one.
  /\thsmlab status\t\.programs\[\]/,
  /\thsmlab calls\t\.calls\[\]<kind=usual>/,
  // The operator may miss a short outage, and the outage may miss all calls.
  /zone-outage.*\.(?:outages\[\]|errors\.|retriedErrors\.|calls\.listed\[\]\.reason|events\[\]<kind=hsm>)/,
  // Some file systems have no fixed number of inodes.
  /\.(?:free|total)Inodes\t/,
  // These events may all come from peers.
  /<type=(?:KeyInserted|UserRestored)>/,
  // The search is free to choose other faults.
  /\t\.leftOut\[\]\.(?:calls|faults)\./,
  // This variable is printed only if the shell has a CA bundle.
  /\thsmlab env(?! --https).*AWS_CA_BUNDLE/,
  // Only these fields of a log line are documented.
  /\thsmlab logs .*\t\.(?!(?:level|time|message|requestId|operation|account|region|error|clusterId|hsmId)\t)/,
]

/** The facts that running commands show: exit codes, JSON, CSV, metrics and the variables of `hsmlab env`. */
export const observedFacts = async (owner: Owner): Promise<Facts> =>
  [...(await instanceFacts(owner)), ...(await runFacts(owner))].filter(
    (line) => !UNSTEADY.some((pattern) => pattern.test(line)),
  )
