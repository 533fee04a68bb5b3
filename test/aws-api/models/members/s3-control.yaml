# The members of AWS S3 Control. See ../member-lists.ts.
implemented:
  ListTagsForResourceRequest: AccountId ResourceArn
  Tag: Key Value
  TagResourceRequest: AccountId ResourceArn Tags
  UntagResourceRequest: AccountId ResourceArn TagKeys
