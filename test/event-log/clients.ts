import { clientsOf } from '../policies/lab.ts'
import type { Running } from '../support/instance.ts'

/** AWS SDK clients without retries, and a reader for the endpoint's own HTTP pages. */
export const clientsAt = ({ ready: { endpoint } }: Pick<Running, 'ready'>) => {
  const clients = clientsOf(endpoint, { accessKeyId: '000000000000', secretAccessKey: 'any' })
  return {
    ...clients,
    read: async (Key: string, Bucket = 'orders') =>
      (await clients.s3.getObject({ Bucket, Key })).Body?.transformToString(),
    health: async () =>
      (await (await fetch(`${endpoint}/health`)).json()) as {
        status: string
        problems?: Array<{ log: string; kind: string }>
      },
  }
}
