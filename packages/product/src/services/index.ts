import type { AvailabilityZone } from '@hsmlab/domain'
import { auditSink } from './audit-sink.ts'
import { clientProxy } from './client-proxy.ts'
import { controller } from './controller.ts'
import { hsmNode } from './hsm-node.ts'
import { region } from './region.ts'
import type { Part } from './service.ts'

/** Every service of the product with hsm-nodes in `zones`, in the order in which one process opens them. */
export const partsIn = (zones: ReadonlyArray<AvailabilityZone>): ReadonlyArray<Part> => [
  ...zones.map(hsmNode),
  controller,
  auditSink,
  region,
  clientProxy,
]
