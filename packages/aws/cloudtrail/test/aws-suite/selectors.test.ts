import type { AdvancedFieldSelector, EventSelector, ReadWriteType } from '@aws-sdk/client-cloudtrail'
import { check, type Lab, Name, TrailARN } from './check.ts'

const TRAIL = { TrailName: Name }
const INVALID = 'InvalidEventSelectorsException'
const MANAGEMENT = { Field: 'eventCategory', Equals: ['Management'] }
const DATA = { Field: 'eventCategory', Equals: ['Data'] }
const WRITES = { Field: 'readOnly', Equals: ['false'] }

const only = (type: string): EventSelector => ({ ReadWriteType: type as ReadWriteType, IncludeManagementEvents: true })
const completed = (type: string): EventSelector => ({
  ...only(type),
  DataResources: [],
  ExcludeManagementEventSources: [],
})
const advanced = (...FieldSelectors: AdvancedFieldSelector[]) => ({
  AdvancedEventSelectors: [{ Name: '選択 🎉', FieldSelectors }],
})
const put = ({ api }: Lab, ...EventSelectors: EventSelector[]) => api.putEventSelectors({ ...TRAIL, EventSelectors })
const stored = async ({ api }: Lab) => (await api.getEventSelectors(TRAIL)).EventSelectors

check('a new trail selects all management events', 'default-event-selectors-on-new-trail', async (t, lab) => {
  t.deepEqual(await stored(lab), [completed('All')])
})

check(
  'basic selectors are returned with their defaults',
  `event-selectors-empty-list-vs-absent-field-preserved op-contract-get-event-selectors
  put-get-event-selectors-roundtrip`,
  async (t, lab) => {
    const expected = {
      TrailARN,
      EventSelectors: [completed('ReadOnly'), completed('WriteOnly')],
      AdvancedEventSelectors: undefined,
    }
    t.like(await put(lab, { ...only('ReadOnly'), DataResources: [] }, only('WriteOnly')), expected)
    t.like(await lab.api.getEventSelectors(TRAIL), expected)
    t.deepEqual(await stored(lab), expected.EventSelectors)
  },
)

check(
  'new selectors replace all earlier ones',
  `advanced-event-selectors-roundtrip put-event-selectors-replaces-not-appends
  advanced-event-selector-unicode-field-values-round-trip event-selectors-unicode-field-round-trip
  concurrent-put-event-selectors-leaves-one-whole-selector-set`,
  async (t, lab) => {
    await put(lab, {
      IncludeManagementEvents: false,
      DataResources: [{ Type: 'AWS::Lambda::Function', Values: ['arn:aws:lambda'] }],
    })
    await Promise.all([put(lab, completed('ReadOnly')), put(lab, completed('WriteOnly'))])
    const winner = await stored(lab)
    t.deepEqual(winner, [completed(winner?.[0]?.ReadWriteType === 'ReadOnly' ? 'ReadOnly' : 'WriteOnly')])
    const objects = { Field: 'resources.type', Equals: ['AWS::S3::Object'] }
    for (const given of [
      advanced(MANAGEMENT, WRITES),
      advanced(DATA, objects, { Field: 'eventName', Equals: ['Ü-🎉', 'λ'] }),
    ]) {
      const expected = { TrailARN, EventSelectors: undefined, ...given }
      t.like(await lab.api.putEventSelectors({ ...TRAIL, ...given }), expected)
      t.like(await lab.api.getEventSelectors(TRAIL), expected)
    }
    t.like(await lab.describe(), { HasCustomEventSelectors: true })
  },
)

check(
  'a trail has at most five basic selectors',
  'event-selectors-exceeds-limit-rejected event-selectors-quota-exceeded-rejected op-contract-put-event-selectors',
  async (t, lab) => {
    await put(lab, only('ReadOnly'))
    await lab.refuses(
      put(lab, ...Array.from({ length: 6 }, () => only('All'))),
      `${INVALID}: Specify a valid number of selectors (1 to 5) for your trail`,
    )
    t.deepEqual(await stored(lab), [completed('ReadOnly')])
  },
)

check(
  'basic and advanced selectors exclude each other',
  'trail-event-selectors-reject-both-basic-and-advanced',
  async (_, { api, refuses }) => {
    await refuses(
      api.putEventSelectors({ ...TRAIL, EventSelectors: [only('All')], ...advanced(MANAGEMENT) }),
      `${INVALID}: You can select events by using either EventSelectors or AdvancedEventSelectors, but not both.`,
    )
  },
)

check(
  'an invalid basic selector changes nothing',
  'put-event-selectors-invalid-fails rejected-put-event-selectors-preserves-a-non-default-selector-set',
  async (t, lab) => {
    await put(lab, completed('ReadOnly'))
    await lab.refuses(
      put(lab, { IncludeManagementEvents: false, DataResources: [] }),
      `${INVALID}: Invalid combination of parameters in EventSelectors. When includeManagementEvents is false, DataResources must not be empty`,
    )
    await lab.refuses(
      put(lab, { DataResources: [{ Type: 'AWS::No::Type' }] }),
      `${INVALID}: Value AWS::No::Type for DataResources.Type is invalid.`,
    )
    await lab.refuses(put(lab, only('Some')), `${INVALID}: Value Some for ReadWriteType is invalid.`)
    t.deepEqual(await stored(lab), [completed('ReadOnly')])
  },
)

check(
  'advanced selectors are validated, but unlike AWS, any well-formed resource type is accepted',
  'advanced-event-selectors-operators-and-field-validation',
  async (t, { api, refuses }) => {
    const before = advanced(
      MANAGEMENT,
      { Field: 'eventSource', NotEquals: ['kms.amazonaws.com', 'rdsdata.amazonaws.com'] },
      WRITES,
    )
    await api.putEventSelectors({ ...TRAIL, ...before })
    const notAllowed = 'The following field is not allowed when the eventCategory field value equals Management'
    for (const [given, message] of [
      [advanced(WRITES), 'The following fields are required: [eventCategory].'],
      [advanced(MANAGEMENT, { Field: 'colour', Equals: ['red'] }), `${notAllowed}: colour.`],
      [advanced(MANAGEMENT, { Field: 'eventName', Equals: ['Sign'] }), `${notAllowed}: eventName.`],
      [advanced(MANAGEMENT, { Field: 'readOnly' }), 'One or more of the selectors for the readOnly field is empty.'],
      [
        advanced({ ...DATA, Equals: ['Management', 'Data'] }),
        'There are too many values specified for eventCategory. The eventCategory field can have a maximum of 1 values.',
      ],
      [advanced(DATA, { Field: 'resources.type', Equals: ['Object'] }), 'The resources.type field value is not valid.'],
    ] as const)
      await refuses(api.putEventSelectors({ ...TRAIL, ...given }), `${INVALID}: ${message}`)
    t.like(await api.getEventSelectors(TRAIL), before)
    await api.putEventSelectors({ ...TRAIL, ...advanced(DATA, { Field: 'resources.type', Equals: ['AWS::No::Type'] }) })
  },
)
