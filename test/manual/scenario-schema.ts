import { scenarioSchema } from '@hsmlab/scenario/schema'

/** The keywords of the scenario schema that the appendix shows. */
export type Schema = Readonly<{
  title?: string
  description?: string
  const?: string
  enum?: ReadonlyArray<string>
  anyOf?: ReadonlyArray<Schema>
  allOf?: ReadonlyArray<Readonly<Record<'if' | 'then', Schema>>>
  items?: Schema
  required?: ReadonlyArray<string>
  properties?: Readonly<Record<string, Schema | true>>
}>

export const SCENARIO: Schema = scenarioSchema

/** The schema of a nested key. For a list, it is the schema of one item. */
export const schemaAt = (schema: Schema, ...path: ReadonlyArray<string>): Schema =>
  path.reduce((parent: Schema, key) => {
    const child = parent.properties?.[key]
    if (typeof child !== 'object') throw new Error(`The scenario schema lacks the key ${key}.`)
    return child.items ?? child
  }, schema)

export const STEP = schemaAt(SCENARIO, 'timeline')

/** The schema of the steps whose `key` has this value, or of all steps with that key. */
export const stepSchema = (key: string, value?: string): Schema => {
  const variant = STEP.allOf?.find(
    ({ if: when }) => when.required?.[0] === key && (value === undefined || schemaAt(when, key).const === value),
  )
  if (variant === undefined) throw new Error(`The scenario schema lacks the step ${key}: ${value}.`)
  return variant.then
}
