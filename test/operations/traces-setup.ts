import type { ExecutionContext } from 'ava'
import type { CollectedSpan, Collector } from '../support/collector.ts'
import { until } from '../support/until.ts'
import { PIN, type Instance } from '../support/instance.ts'
import { run } from '../support/run.ts'
import { requireTool } from '../support/tools.ts'

/** Generates a key pair and signs with `pkcs11-tool`. Returns false if the tool is not installed. */
export const signs = async (t: ExecutionContext, { env }: Instance): Promise<boolean> => {
  const tool = requireTool(t, 'pkcs11-tool')
  const module = requireTool(t, 'p11-kit-client.so')
  if (tool === undefined || module === undefined) return false
  const login = ['--module', module, '--login', '--pin', PIN]
  const make = await run(tool, [...login, '--keypairgen', '--private', '--key-type', 'EC:prime256v1', '--id', '01'], {
    env,
  })
  t.is(make.status, 0, make.text)
  const input = Buffer.alloc(32, 1)
  const sign = await run(tool, [...login, '--sign', '--mechanism', 'ECDSA', '--id', '01'], { env, input })
  t.is(sign.status, 0, sign.text)
  return true
}

type Steps = Readonly<{ call: CollectedSpan; work: CollectedSpan }>

/** The spans of the signature in the client proxy and in the HSM. */
export const signatureIn = async ({ spans }: Collector): Promise<Steps> => {
  const find = (): Steps | undefined => {
    const work = spans.find(({ name }) => name === 'HSM sign')
    const call = spans.find(({ spanId }) => spanId === work?.parentSpanId)
    return work && call && { work, call }
  }
  const found = await until(
    async () => find(),
    (steps) => steps !== undefined,
  )
  if (found === undefined) throw new Error('there is no trace of a signature')
  return found
}
