import * as E from 'fp-ts/lib/Either.js'
import { type Outcome, refuse } from '@hsmlab/aws-front'
import type { AdvancedEventSelector, EventSelector, PutEventSelectorsRequest } from '../model.ts'

const invalid = (message: string) => refuse('InvalidEventSelectorsException', message)

const SELECTORS_MAX = 5
const DATA_RESOURCES = ['AWS::S3::Object', 'AWS::Lambda::Function', 'AWS::DynamoDB::Table']
const EXCLUDABLE = ['kms.amazonaws.com', 'rdsdata.amazonaws.com']

/** Responses have every member of a basic selector. */
export const withDefaults = ({
  ReadWriteType = 'All',
  IncludeManagementEvents = true,
  DataResources = [],
  ExcludeManagementEventSources = [],
}: EventSelector): EventSelector => ({
  ReadWriteType,
  IncludeManagementEvents,
  DataResources,
  ExcludeManagementEventSources,
})

/** "EventSelector", AWS CloudTrail API Reference. */
const basicProblem = (selectors: ReadonlyArray<EventSelector>): string | undefined => {
  if (selectors.length === 0 || selectors.length > SELECTORS_MAX) {
    return `Specify a valid number of selectors (1 to ${SELECTORS_MAX}) for your trail`
  }
  for (const selector of selectors) {
    const {
      ReadWriteType: kind = 'All',
      DataResources: resources = [],
      ExcludeManagementEventSources: excluded = [],
    } = selector
    if (!['All', 'ReadOnly', 'WriteOnly'].includes(kind)) return `Value ${kind} for ReadWriteType is invalid.`
    if (selector.IncludeManagementEvents === false && resources.length === 0) {
      return 'Invalid combination of parameters in EventSelectors. When includeManagementEvents is false, DataResources must not be empty'
    }
    const type = resources.find(({ Type = '' }) => !DATA_RESOURCES.includes(Type))?.Type
    if (type !== undefined) return `Value ${type} for DataResources.Type is invalid.`
    const source = excluded.find((each) => !EXCLUDABLE.includes(each))
    if (source !== undefined) return `Events of ${source} cannot be excluded. Sources: ${EXCLUDABLE.join(', ')}.`
  }
  return undefined
}

const FIELDS = [
  'readOnly',
  'eventSource',
  'eventName',
  'eventCategory',
  'eventType',
  'resources.type',
  'resources.ARN',
  'userIdentity.arn',
  'sessionCredentialFromConsole',
  'vpcEndpointId',
]
/** Only event data stores can select management events by these fields. */
const NOT_FOR_MANAGEMENT = ['eventName', 'userIdentity.arn']
const OPERATORS = ['Equals', 'StartsWith', 'EndsWith', 'NotEquals', 'NotStartsWith', 'NotEndsWith'] as const
const CATEGORIES = ['Management', 'Data', 'NetworkActivity']

/** "AdvancedEventSelector", AWS CloudTrail API Reference. */
const advancedProblem = ({ FieldSelectors: fields }: AdvancedEventSelector): string | undefined => {
  const valuesOf = (name: string): ReadonlyArray<string> => fields.find(({ Field }) => Field === name)?.Equals ?? []
  const empty = fields.find((field) => !OPERATORS.some((operator) => (field[operator]?.length ?? 0) > 0))
  if (empty !== undefined) return `One or more of the selectors for the ${empty.Field} field is empty.`
  const [category, ...others] = valuesOf('eventCategory')
  if (category === undefined) return 'The following fields are required: [eventCategory].'
  if (others.length > 0) {
    return 'There are too many values specified for eventCategory. The eventCategory field can have a maximum of 1 values.'
  }
  if (!CATEGORIES.includes(category)) return `eventCategory must be one of ${CATEGORIES.join(', ')}.`
  const refused = fields.find(
    ({ Field }) => !FIELDS.includes(Field) || (category === 'Management' && NOT_FOR_MANAGEMENT.includes(Field)),
  )
  if (refused !== undefined) {
    return `The following field is not allowed when the eventCategory field value equals ${category}: ${refused.Field}.`
  }
  if (category !== 'Data') return undefined
  const [type, ...more] = valuesOf('resources.type')
  if (type === undefined || more.length > 0)
    return 'Selectors of data events need resources.type with Equals and one type.'
  // The API model has no list of the types, so only the form is checked.
  return /^AWS(::[\w-]+){2,}$/.test(type) ? undefined : 'The resources.type field value is not valid.'
}

export type Selectors = Readonly<{ isAdvanced: boolean; selectors: string }>

export const selectorsOf = (input: PutEventSelectorsRequest): Outcome<Selectors> => {
  const { EventSelectors: basic = [], AdvancedEventSelectors: advanced = [] } = input
  if (basic.length > 0 && advanced.length > 0) {
    return invalid('You can select events by using either EventSelectors or AdvancedEventSelectors, but not both.')
  }
  const isAdvanced = advanced.length > 0
  const problem = isAdvanced ? advanced.map(advancedProblem).find(Boolean) : basicProblem(basic)
  if (problem !== undefined) return invalid(problem)
  return E.right({ isAdvanced, selectors: JSON.stringify(isAdvanced ? advanced : basic) })
}
