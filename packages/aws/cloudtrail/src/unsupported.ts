import type { UnsupportedMembers } from '@hsmlab/aws-front'
import type { Operations } from './model.ts'

const TRAIL_SETTINGS = {
  'IsOrganizationTrail=true': { feature: 'AWS Organizations', code: 'OrganizationsNotInUseException' },
  SnsTopicName: 'Amazon SNS',
  'RecursiveLogging=false': "trails that suppress the events of CloudTrail's own deliveries",
}

const ONE_PAGE = { NextToken: 'a second page of this list, because the first one is always complete' }

/** The request members of CloudTrail that hsmlab refuses by name. */
export const UNSUPPORTED: UnsupportedMembers<keyof Operations> = {
  code: 'UnsupportedOperationException',
  members: {
    CreateTrail: TRAIL_SETTINGS,
    GetInsightSelectors: { EventDataStore: 'event data stores' },
    ListPublicKeys: ONE_PAGE,
    ListTags: ONE_PAGE,
    ListTrails: ONE_PAGE,
    UpdateTrail: TRAIL_SETTINGS,
  },
}
