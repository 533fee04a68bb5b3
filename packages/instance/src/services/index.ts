import type { AvailabilityZone } from '@hsmlab/domain'
import { auditSink } from './audit-sink.ts'
import { clientProxy } from './client-proxy.ts'
import { controller } from './controller.ts'
import { hsmNode } from './hsm-node.ts'
import { region } from './region.ts'
import type { Service } from './service.ts'

/** All services of an instance with hsm-nodes in `zones`, in the order in which a single process opens them. */
export const servicesIn = (zones: ReadonlyArray<AvailabilityZone>): ReadonlyArray<Service> => [
  ...zones.map(hsmNode),
  controller,
  auditSink,
  region,
  clientProxy,
]
