import { mkdir, truncate, writeFile } from 'node:fs/promises'
import type { ExecutionContext } from 'ava'
import { execute, leaveOut } from '@hsmlab/ports/programs'
import { hasTools, toolOf } from './tools.ts'

/** A disk whose power can be cut. */
export type LoopDisk = Readonly<{
  path: string
  /**
   * Power is lost and comes back: unsynced data is gone, and the file system is mounted anew. A process that writes to it
   * must have been killed before: a sync during a shutdown may report success falsely.
   */
  cutPower: () => Promise<void>
}>

/** EXT4_IOC_SHUTDOWN, an _IOR('X', 125, __u32), with NOLOGFLUSH: nothing is written any more, the journal neither. */
const SHUTDOWN = '$flag = pack("L", 2); open(D, "<", $ARGV[0]) && ioctl(D, 0x8004587d, $flag) or die $!'

/**
 * An ext4 file system of so many MiB in the file `image`, mounted at `path`; or undefined after saying that this user may
 * not do that: the test then returns. In CI (`CI=true`) that fails the test.
 */
export const loopDisk = async (
  t: ExecutionContext,
  { image, path, mebibytes }: Readonly<{ image: string; path: string; mebibytes: number }>,
): Promise<LoopDisk | undefined> => {
  if (!hasTools(t, 'losetup', 'mount', 'umount', 'mkfs.ext4', 'perl')) return undefined
  let device: string | undefined
  /**
   * A loop device of its own each time: a container that starts at this moment has a copy of all mounts for a while, and
   * through the old device the file system that was shut down would come back.
   */
  const mount = async (): Promise<void> => {
    const { stdout } = await execute(toolOf(t, 'losetup'), ['--find', '--show', image])
    device = stdout.trim()
    await execute(toolOf(t, 'mount'), [device, path])
  }
  const unmount = async (...args: ReadonlyArray<string>): Promise<void> => {
    if (device === undefined) return
    await execute(toolOf(t, 'umount'), [...args, path])
    // Now, or as soon as nobody has the device any more.
    await execute(toolOf(t, 'losetup'), ['--detach', device])
    device = undefined
  }
  await mkdir(path)
  try {
    await writeFile(image, '')
    await truncate(image, mebibytes * 2 ** 20)
    await execute(toolOf(t, 'mkfs.ext4'), ['-q', '-F', image])
    await mount()
  } catch {
    return leaveOut(t, 'only root, with loop devices, can cut the power of a disk')
  }
  t.teardown(() => unmount('-l'))
  return {
    path,
    cutPower: async () => {
      await execute(toolOf(t, 'perl'), ['-e', SHUTDOWN, path])
      await unmount()
      await mount()
    },
  }
}
