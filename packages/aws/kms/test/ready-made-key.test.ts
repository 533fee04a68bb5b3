import test from 'ava'
import { memoryKms } from './support/memory-kms.ts'

const codeOfFirstUse = async (cluster: 'unreachable' | undefined) => {
  const { ask, close } = await memoryKms(false, async () => cluster)
  const error = await ask('DescribeKey', { KeyId: 'alias/hsmlab' }).catch((cause: Error) => cause.message)
  await close()
  return JSON.stringify(error)
}

test('alias/hsmlab is not found only if the ready-made cluster is known to be missing', async (t) => {
  t.regex(await codeOfFirstUse(undefined), /NotFoundException/)
  t.regex(await codeOfFirstUse('unreachable'), /KMSInternalException/)
})
