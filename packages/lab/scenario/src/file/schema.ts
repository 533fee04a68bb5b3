import type { JsonSchema } from './codecs.ts'
import { Scenario } from './scenario.ts'

/** The JSON schema of scenario files, for editors (draft-07, which yaml-language-server reads). */
export const scenarioSchema: JsonSchema = {
  $schema: 'http://json-schema.org/draft-07/schema#',
  title: 'Scenario of hsmlab',
  ...Scenario.schema,
}
