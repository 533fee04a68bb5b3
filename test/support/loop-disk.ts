import { mkdir, truncate, writeFile } from 'node:fs/promises'
import type { ExecutionContext } from 'ava'
import { execute, leaveOut } from '@hsmlab/ports/programs'
import { hasTools, toolOf } from './tools.ts'

/** A disk whose power can be cut. */
export type LoopDisk = Readonly<{
  path: string
  /**
   * Simulates a power loss: discards unsynced data, and remounts the file system. Kill all writers first, because a sync during the
   * shutdown may falsely report success. The remount waits for `readers`, because an open file prevents it.
   */
  cutPower: (readers: Promise<unknown>) => Promise<void>
}>

/** EXT4_IOC_SHUTDOWN, an _IOR('X', 125, __u32), with NOLOGFLUSH: stops all writes, including the journal's. */
const SHUTDOWN = '$flag = pack("L", 2); open(D, "<", $ARGV[0]) && ioctl(D, 0x8004587d, $flag) or die $!'

/**
 * Creates an ext4 file system in the file `image`, and mounts it at `path`. The size is in MiB. Without permission to mount, skips the test
 * and returns `undefined`; in CI (`CI=true`) the test fails instead.
 */
export const loopDisk = async (
  t: ExecutionContext,
  { image, path, mebibytes }: Readonly<{ image: string; path: string; mebibytes: number }>,
): Promise<LoopDisk | undefined> => {
  if (!hasTools(t, 'losetup', 'mount', 'umount', 'mkfs.ext4', 'perl')) return undefined
  let device: string | undefined
  /**
   * Uses a new loop device each time. A starting container briefly holds a copy of all mounts, so the old device could bring back the file
   * system that was shut down.
   */
  const mount = async (): Promise<void> => {
    const { stdout } = await execute(toolOf(t, 'losetup'), ['--find', '--show', image])
    device = stdout.trim()
    await execute(toolOf(t, 'mount'), [device, path])
  }
  const unmount = async (...args: ReadonlyArray<string>): Promise<void> => {
    if (device === undefined) return
    await execute(toolOf(t, 'umount'), [...args, path])
    // Detaches now, or as soon as the device is no longer in use.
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
    cutPower: async (readers) => {
      await execute(toolOf(t, 'perl'), ['-e', SHUTDOWN, path])
      await readers
      await unmount()
      await mount()
    },
  }
}
