import { mkdir, rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { ExecutionContext } from 'ava'
import { execute, leaveOut, requireProgram } from '@hsmlab/ports/programs'
import type { Owner } from './instance.ts'

export type SmallDisk = Readonly<{
  path: string
  /** Fills all free space. */
  fill: () => Promise<void>
  /** Frees the space that `fill` used. */
  clear: () => Promise<void>
}>

const isFull = (error: unknown): boolean => error instanceof Error && 'code' in error && error.code === 'ENOSPC'

/**
 * Mounts a small file system at `path`. The size is in MiB. Without permission to mount, skips the test and returns `undefined`; in CI
 * (`CI=true`) the test fails instead.
 */
export const smallDisk = async (
  t: Owner & Pick<ExecutionContext, 'pass' | 'fail' | 'log'>,
  path: string,
  mebibytes: number,
): Promise<SmallDisk | undefined> => {
  await mkdir(path)
  const [mount, umount] = [requireProgram(t, 'mount'), requireProgram(t, 'umount')]
  if (mount === undefined || umount === undefined) return undefined
  try {
    await execute(mount, ['-t', 'tmpfs', '-o', `size=${mebibytes}m`, 'tmpfs', path])
  } catch {
    return leaveOut(t, 'only root can mount a small file system')
  }
  t.teardown(async () => void (await execute(umount, ['-l', path])))
  const ballast = join(path, 'ballast')
  return {
    path,
    fill: () =>
      writeFile(ballast, new Uint8Array(mebibytes << 20)).then(
        () => t.fail('the disk took more than it has room for'),
        (error: unknown) => {
          if (!isFull(error)) throw error
        },
      ),
    clear: () => rm(ballast),
  }
}
