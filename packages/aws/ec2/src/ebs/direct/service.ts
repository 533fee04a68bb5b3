import { type Service, service } from '@hsmlab/aws-front'
import { BLOCK_BYTES } from '../blocks/block-files.ts'
import type { Ebs } from '../ebs.ts'
import { MODEL, type Operations } from './model.ts'
import { readRows } from './read-rows.ts'
import { writeRows } from './write-rows.ts'

/** A block is buffered instead of streamed, because its checksum must be verified first. */
const SHAPES = { ...MODEL.shapes, BlockData: { type: 'blob', sensitive: true } } as const

/** The EBS direct APIs: blocks of snapshots over HTTP. */
export const directService = (ebs: Ebs): Service =>
  service<Operations>(
    { ...MODEL, shapes: SHAPES },
    { ...readRows(ebs), ...writeRows(ebs) },
    {
      bodySizeMax: BLOCK_BYTES,
      trail: {
        // "Log API calls for the EBS direct APIs with AWS CloudTrail".
        data: new Set(['GetSnapshotBlock', 'ListChangedBlocks', 'ListSnapshotBlocks', 'PutSnapshotBlock']),
        typeOf: () => 'AWS::EC2::Snapshot',
      },
    },
  )
