import test from 'ava'
import { awsModels } from '@hsmlab/instance'
import { differencesFrom, newProtocolsIn, readSdk } from './models/sdk-differences.ts'

test('the API models have every operation, member and protocol of the newest AWS SDK for JavaScript', async (t) => {
  const models = await awsModels()
  const sdk = await readSdk(models.map(({ serviceId }) => serviceId))
  const differences = models.flatMap((model) => {
    const theirs = sdk.models[model.serviceId]
    if (theirs === undefined) return [`${model.serviceId}: not compared`]
    t.log(`${model.serviceId}: compared with ${theirs.source}`)
    return differencesFrom(model, theirs).map((difference) => `${model.serviceId}: ${difference}`)
  })
  const all = [...newProtocolsIn(sdk), ...differences]
  t.is(
    all.length,
    0,
    `AWS has changed its APIs. See "Refresh the API models" in internals/extending.md.\n${all.join('\n')}`,
  )
})
