# The members of Amazon EBS. See ../member-lists.ts.
implemented:
  CompleteSnapshotRequest: SnapshotId ChangedBlocksCount Checksum
  GetSnapshotBlockRequest: SnapshotId BlockIndex BlockToken
  ListChangedBlocksRequest: FirstSnapshotId SecondSnapshotId NextToken MaxResults StartingBlockIndex
  ListSnapshotBlocksRequest: SnapshotId NextToken MaxResults StartingBlockIndex
  PutSnapshotBlockRequest: SnapshotId BlockIndex BlockData DataLength Checksum
  StartSnapshotRequest: VolumeSize ParentSnapshotId Tags Description ClientToken Encrypted KmsKeyArn Timeout
  Tag: Key Value
noEffect:
  The model allows only the value that hsmlab uses:
    CompleteSnapshotRequest: ChecksumAlgorithm ChecksumAggregationMethod
    PutSnapshotBlockRequest: ChecksumAlgorithm
  A snapshot shows no progress between 0 and 100 %:
    PutSnapshotBlockRequest: Progress
