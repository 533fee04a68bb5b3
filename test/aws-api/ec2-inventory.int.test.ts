import { join } from 'node:path'
import test from 'ava'
import { DEFAULT_REGIONS } from '@hsmlab/domain/cluster'
import { root } from '../support/repository.ts'
import { run } from '../support/run.ts'
import { requireTool } from '../support/tools.ts'
import { startWithClients } from './with-clients.ts'

test("the EC2 calls of inventory tools return responses that conform to botocore's model", async (t) => {
  const python = requireTool(t, 'botocore')
  if (python === undefined) return
  const instance = await startWithClients(t)
  const { stdout, stderr } = await run(python, [join(root, 'test/aws-api/ec2-inventory.py'), instance.endpoint])
  t.is(stderr, '')
  const seen = JSON.parse(stdout.toString()) as Readonly<{ pages: ReadonlyArray<number> }>
  t.deepEqual(seen, {
    unknown: [],
    regions: DEFAULT_REGIONS,
    zones: ['use1-az2', 'use1-az3'],
    subnetZone: 'us-east-1b',
    instances: [],
    dnsSupport: true,
    dnsHostnames: false,
    tagged: ['vpc', 'natgateway'],
    // Two default groups with two rules each, and eight groups with one.
    pages: [5, 5, 2],
    refusals: {
      'dry run': ['DryRunOperation', 412],
      'small page': ['InvalidParameterValue', 400],
      'bad token': ['InvalidParameterValue', 400],
      'unknown filter': ['InvalidParameterValue', 400],
      'unknown instance': ['InvalidInstanceID.NotFound', 400],
      'unknown region': ['InvalidParameterValue', 400],
      'reserved tag': ['InvalidParameterValue', 400],
      'gateway in use': ['DependencyViolation', 400],
      'address in use': ['InvalidIPAddress.InUse', 400],
      IPv6: ['InvalidParameterValue', 400],
      'not here': ['InvalidAction', 400],
    },
  })
})
