import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { GenerateRandomCommand, KMSClient } from '@aws-sdk/client-kms'
import { GenericContainer, Wait } from 'testcontainers'

const [AWS_PORT, API_PORT] = [4580, 4581]

// Testcontainers publishes ports on all addresses of the host, and the AWS endpoint accepts any credentials.
class LoopbackContainer extends GenericContainer {
  async beforeContainerCreated() {
    for (const binding of Object.values(this.hostConfig.PortBindings).flat()) binding.HostIp = '127.0.0.1'
  }
}

const container = await new LoopbackContainer(process.env.HSMLAB_IMAGE ?? 'hsmlab')
  .withExposedPorts(AWS_PORT, API_PORT)
  .withWaitStrategy(Wait.forHttp('/health', AWS_PORT))
  .start()
after(() => container.stop())

// The token comes from the container. The addresses are those that Testcontainers has published.
const { HSMLAB_API_TOKEN } = JSON.parse((await container.exec(['hsmlab', 'env', '--json'])).stdout)
const urlOf = (port) => `http://${container.getHost()}:${container.getMappedPort(port)}`

const hsmlab = async (method, path, body) => {
  const answer = await fetch(`${urlOf(API_PORT)}/v1/${path}`, {
    method,
    headers: { authorization: `Bearer ${HSMLAB_API_TOKEN}`, 'content-type': 'application/json' },
    ...(body !== undefined && { body: JSON.stringify(body) }),
  })
  const result = await answer.json()
  if (!answer.ok) throw new Error(result.message)
  return result
}

test('the cluster is active', async () => {
  const { clusters } = await hsmlab('GET', 'status')
  assert.equal(clusters[0].state, 'ACTIVE')
})

test('the SDK repeats a throttled call', async () => {
  const credentials = { accessKeyId: '000000000000', secretAccessKey: 'hsmlab' }
  const kms = new KMSClient({ endpoint: urlOf(AWS_PORT), region: 'us-east-1', credentials })
  await hsmlab('POST', 'faults', { fault: 'aws', action: 'kms:*', error: 'ThrottlingException', times: 1 })
  const { $metadata } = await kms.send(new GenerateRandomCommand({ NumberOfBytes: 16 }))
  assert.equal($metadata.attempts, 2)
})
