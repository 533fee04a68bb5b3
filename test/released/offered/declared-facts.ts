import { basename } from 'node:path'
import { RULE_NAMES } from '@hsmlab/audit'
import { SELECTOR_NAMES, SYMPTOM_KINDS } from '@hsmlab/explore'
import { LENIENCIES } from '@hsmlab/ports'
import { WARNING_RULES } from '@hsmlab/profile'
import { filesUnder, read } from '../../support/repository.ts'
import { callFacts } from './call-facts.ts'
import { commandFacts } from './command-facts.ts'
import { fact, type Facts } from './facts.ts'
import { pytestFacts } from './pytest-facts.ts'
import { schemaFacts } from './schema-facts.ts'
import { variableFacts } from './variable-facts.ts'

const JUNIT_INSTANCE = 'packages/jce-provider/junit/hsmlab/junit/Instance.java'

/** The names that options, settings and files of accepted findings take. */
const nameFacts = (): Facts =>
  Object.entries<ReadonlyArray<string>>({
    'fault of the search': SELECTOR_NAMES,
    'property of the JUnit extension': read(JUNIT_INSTANCE).match(/(?<=getProperty\(")hsmlab\.\w+/g) ?? [],
    'rule of strict mode': LENIENCIES,
    'rule of the profile': WARNING_RULES,
    scenario: filesUnder('chaos').flatMap((path) => (path.endsWith('.yaml') ? basename(path, '.yaml') : [])),
    symptom: SYMPTOM_KINDS,
  }).flatMap(([subject, names]) => names.map((name) => fact('name', subject, name)))

/** The facts that need no process. */
export const declaredFacts = (): Facts => [
  ...commandFacts(),
  ...schemaFacts(),
  ...variableFacts(),
  ...callFacts(),
  ...pytestFacts(),
  ...nameFacts(),
  ...RULE_NAMES.map((name) => fact('finding', 'hsmlab audit findings', name)),
]
