import * as E from 'fp-ts/lib/Either.js'
import { acceptLoss } from '../compose/index.ts'
import { describeStartFailure } from '../start-failure.ts'

/** Implements `docker compose run --rm instance accept-loss NAME`. Returns the exit status. */
export const acceptLossOnce = async (
  { HSMLAB_DATA: root, HSMLAB_HEALTH_SOCKET: socket }: Readonly<Record<string, string | undefined>>,
  args: ReadonlyArray<string>,
): Promise<number> => {
  process.umask(0o077)
  // Only `instance` mounts all volumes, and only that container has no health check.
  if (root === undefined || socket !== undefined) {
    process.stderr.write('Run this in the service instance: docker compose run --rm instance accept-loss VOLUME\n')
    return 1
  }
  const accepted = await acceptLoss({ root, others: '/' }, args.join(' '))
  if (E.isLeft(accepted)) {
    process.stderr.write(`${describeStartFailure(accepted.left, root)}\n`)
    return 1
  }
  process.stdout.write(`${accepted.right}\nStart its service again with: docker compose restart ${args.join(' ')}\n`)
  return 0
}
