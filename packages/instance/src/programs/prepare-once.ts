import * as E from 'fp-ts/lib/Either.js'
import { required } from '@hsmlab/adapter-node/service'
import { prepareVolumes } from '../compose/index.ts'
import { describeStartFailure } from '../start-failure.ts'

/** Writes the credentials of every container, before the services start. Returns the exit status. */
export const prepareOnce = async (environment: Readonly<Record<string, string | undefined>>): Promise<number> => {
  process.umask(0o077)
  const folder = required(environment, 'HSMLAB_DATA')
  const prepared = E.isLeft(folder)
    ? folder
    : await prepareVolumes({
        root: folder.right,
        others: '/',
        isOneFolder: Boolean(environment['HSMLAB_HOST_DATA']),
        region: environment['HSMLAB_REGION'],
        empty: environment['HSMLAB_EMPTY'] === 'true',
        environment,
      })
  if (E.isRight(prepared)) return 0
  const { left } = prepared
  const why = left._tag === 'SettingMissing' ? `${left.name} is not set` : describeStartFailure(left, 'HSMLAB_DATA')
  process.stderr.write(`operator: ${why}\n`)
  return 1
}
