import { createRequire } from 'node:module'
import test from 'ava'
import { run } from '../support/run.ts'
import { requireTool } from '../support/tools.ts'
import { REGION, startWithClients } from './with-clients.ts'

/** The results that both SDKs report: a cluster's creation and deletion, its pages, and the name of an error. */
type LifecycleReport = Readonly<{
  created: string
  mode: string
  years: ReadonlyArray<number>
  pages: number
  error: string
}>

const isRight = (lived: LifecycleReport): boolean =>
  lived.created === 'CREATE_IN_PROGRESS' &&
  lived.mode === 'FIPS' &&
  lived.years.length === 2 &&
  lived.years.every((year) => year === new Date().getFullYear()) &&
  lived.pages === 2 &&
  lived.error === 'CloudHsmResourceNotFoundException'

/** Uses botocore, the library on which boto3 is built. */
const PYTHON = `from botocore import session
import json, sys
endpoint, region, *subnets = sys.argv[1:]
client = session.get_session().create_client('cloudhsmv2', region_name=region, endpoint_url=endpoint,
  aws_access_key_id='000000000000', aws_secret_access_key='anything')
create = lambda: client.create_cluster(HsmType='hsm2m.medium', Mode='FIPS', SubnetIds=subnets)['Cluster']
made = [create(), create()]
pages = list(client.get_paginator('describe_clusters').paginate(PaginationConfig={'PageSize': 1}))
clusters = [cluster for page in pages for cluster in page['Clusters']]
try:
  client.delete_cluster(ClusterId='cluster-aaaaaaaaaaa')
except client.exceptions.CloudHsmResourceNotFoundException as refusal:
  error = refusal.response['Error']['Code']
print(json.dumps({'created': made[0]['State'], 'mode': clusters[0]['Mode'], 'pages': len(pages), 'error': error,
  'years': [cluster['CreateTimestamp'].year for cluster in clusters]}))`

test("boto3's library creates, pages, reads dates and names errors", async (t) => {
  const python = requireTool(t, 'botocore')
  if (python === undefined) return
  const { endpoint, subnetIds } = await startWithClients(t)
  const { stdout, stderr } = await run(python, ['-c', PYTHON, endpoint, REGION, ...subnetIds])
  t.is(stderr, '')
  const lived = JSON.parse(stdout.toString()) as LifecycleReport
  t.true(isRight(lived), JSON.stringify(lived))
})

type Call = (input: object) => Readonly<{ promise: () => Promise<unknown> }>
type CloudHsmV2 = Readonly<Record<'createCluster' | 'describeClusters' | 'deleteCluster', Call>>
type OldSdk = Readonly<{ CloudHSMV2: new (options: object) => CloudHsmV2 }>
type OldCluster = Readonly<{ State: string; Mode: string; CreateTimestamp: Date }>
type OldPage = Readonly<{ Clusters: ReadonlyArray<OldCluster>; NextToken?: string }>

test("AWS's SDK for JavaScript v2 creates, pages, reads dates and names errors", async (t) => {
  const path = requireTool(t, 'aws-sdk v2')
  if (path === undefined) return
  process.env['AWS_SDK_JS_SUPPRESS_MAINTENANCE_MODE_MESSAGE'] = '1'
  const { CloudHSMV2 } = createRequire(import.meta.url)(path) as OldSdk
  const { endpoint, subnetIds: SubnetIds } = await startWithClients(t)
  const client = new CloudHSMV2({ endpoint, region: REGION, accessKeyId: '000000000000', secretAccessKey: 'x' })
  const request = { HsmType: 'hsm2m.medium', Mode: 'FIPS', SubnetIds }
  const created = (await client.createCluster(request).promise()) as Readonly<{ Cluster: OldCluster }>
  await client.createCluster(request).promise()
  const pages: OldPage[] = []
  do {
    const NextToken = pages.at(-1)?.NextToken
    pages.push((await client.describeClusters({ MaxResults: 1, NextToken }).promise()) as OldPage)
  } while (pages.at(-1)?.NextToken !== undefined)
  const clusters = pages.flatMap(({ Clusters }) => Clusters)
  const refused = client.deleteCluster({ ClusterId: 'cluster-aaaaaaaaaaa' }).promise()
  const error = await refused.then(String, ({ code }: Readonly<{ code: string }>) => code)
  const lived: LifecycleReport = {
    created: created.Cluster.State,
    mode: clusters[0]?.Mode ?? '',
    years: clusters.map(({ CreateTimestamp }) => CreateTimestamp.getFullYear()),
    pages: pages.length,
    error,
  }
  t.true(isRight(lived), JSON.stringify(lived))
})
