import { constants, readdirSync, readFileSync, readlinkSync } from 'node:fs'
import { join } from 'node:path'
import { unlessThrown } from '@hsmlab/base'

/** Whether the instance on this data folder has opened a head file for synchronous writes. It needs Linux's /proc. */
export const syncsItsLogs = (dataDirectory: string): boolean => {
  const proc = `/proc/${Number.parseInt(readFileSync(join(dataDirectory, 'pid'), 'utf8'), 10)}`
  const flags = readdirSync(`${proc}/fd`)
    .filter((fd) => unlessThrown(() => readlinkSync(`${proc}/fd/${fd}`))?.endsWith('/head') === true)
    .map((fd) => /^flags:\s+(\d+)/m.exec(readFileSync(`${proc}/fdinfo/${fd}`, 'utf8'))?.[1] ?? '0')
  return flags.some((octal) => (Number.parseInt(octal, 8) & constants.O_DSYNC) !== 0)
}
