import { RULE_NAMES } from '@hsmlab/audit'
import { commandFacts } from './command-facts.ts'
import { fact, type Facts } from './facts.ts'
import { schemaFacts } from './schema-facts.ts'
import { variableFacts } from './variable-facts.ts'

/** The facts that need no process. */
export const declaredFacts = (): Facts => [
  ...commandFacts(),
  ...schemaFacts(),
  ...variableFacts(),
  ...RULE_NAMES.map((name) => fact('finding', 'hsmlab audit findings', name)),
]
