import { arnOf, check, type Lab, S3BucketName, TrailARN, unknown } from './check.ts'

const ResourceId = TrailARN
const TagsList = [{ Key: '部門-é', Value: '日本語-مرحبا' }]
const tagsOf = async ({ api }: Lab) =>
  (await api.listTags({ ResourceIdList: [TrailARN] })).ResourceTagList?.[0]?.TagsList

check(
  'tags are replaced and removed by key, and a missing value is empty',
  'add-list-remove-tags-trail tag-value-unicode-and-empty-round-trip trail-tags-unicode-and-empty-value-preserved',
  async (t, lab) => {
    t.deepEqual(await tagsOf(lab), [])
    await lab.api.addTags({ ResourceId, TagsList: [{ Key: 'bare' }, { Key: '部門-é', Value: 'old' }] })
    await lab.api.addTags({ ResourceId, TagsList })
    t.deepEqual(await tagsOf(lab), [{ Key: 'bare', Value: '' }, ...TagsList])
    await lab.api.removeTags({ ResourceId, TagsList: [{ Key: 'bare' }] })
    t.deepEqual(await tagsOf(lab), TagsList)
  },
)

check('a tag key has at most 128 characters', 'add-tags-invalid-tag-fails', async (t, lab) => {
  await lab.refuses(
    lab.api.addTags({ ResourceId, TagsList: [{ Key: 'k'.repeat(200) }] }),
    'InvalidTagParameterException: Tag key length cannot be more than 128 characters.',
  )
  t.deepEqual(await tagsOf(lab), [])
})

check('a trail has at most 50 tags', 'op-contract-add-tags', async (t, lab) => {
  const many = Array.from({ length: 51 }, (_, at) => ({ Key: `k${at}` }))
  await lab.refuses(
    lab.api.addTags({ ResourceId, TagsList: many }),
    'TagsLimitExceededException: The resultant tag set must not have more than 50 user tags.',
  )
  t.deepEqual(await tagsOf(lab), [])
})

check(
  'tag operations need the ARN of a trail',
  'add-tags-malformed-arn-fails op-contract-list-tags op-contract-remove-tags',
  async (_, { api, refuses }) => {
    for (const id of ['no-arn', 'arn:aws:s3:::trails']) {
      const invalid = `CloudTrailARNInvalidException: The ARN ${id} is invalid.`
      await refuses(api.addTags({ ResourceId: id, TagsList }), invalid)
      await refuses(api.removeTags({ ResourceId: id, TagsList }), invalid)
      await refuses(api.listTags({ ResourceIdList: [id] }), invalid)
    }
  },
)

check(
  'ListTags has one entry for each ARN, and every trail must exist',
  'add-tags-unknown-trail-arn-fails list-tags-multi-arn-positional-binding',
  async (t, { api, refuses }) => {
    const other = arnOf('other')
    await refuses(api.addTags({ ResourceId: other, TagsList }), unknown('other', 'ResourceNotFoundException'))
    await refuses(api.listTags({ ResourceIdList: [TrailARN, other] }), unknown(other, 'ResourceNotFoundException'))
    await api.createTrail({ Name: 'other', S3BucketName, TagsList })
    const entries = Array.from({ length: 25 }, (_, at) =>
      at % 2 === 0 ? { ResourceId: other, TagsList } : { ResourceId, TagsList: [] },
    )
    t.deepEqual(
      (await api.listTags({ ResourceIdList: entries.map((each) => each.ResourceId) })).ResourceTagList,
      entries,
    )
  },
)
