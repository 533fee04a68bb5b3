import { mkdir, mkdtemp, readdir, readFile, rm, stat, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { basename, dirname, join } from 'node:path'
import { setTimeout as after } from 'node:timers/promises'
import test from 'ava'
import { copyFailedRun, KEPT_RUNS_MAX } from '../../src/run/keep-logs.ts'

test('the newest failed runs are kept in private folders, and other files there stay', async (t) => {
  const root = await mkdtemp(join(tmpdir(), 'hsmlab-kept-'))
  t.teardown(() => rm(root, { recursive: true }))
  const [data, parent] = [join(root, 'data'), join(root, 'hsmlab/failed-runs')]
  await mkdir(data)
  await mkdir(join(parent, '0-mine'), { recursive: true })
  const folders = []
  for (let run = 0; run < KEPT_RUNS_MAX + 2; run += 1) {
    await writeFile(join(data, 'log'), String(run))
    folders.push(await copyFailedRun(data, { XDG_CACHE_HOME: root }))
    await after(2)
  }
  const last = folders.at(-1) ?? ''
  t.is(dirname(last), parent)
  t.deepEqual((await readdir(parent)).toSorted(), ['0-mine', ...folders.slice(2).map((each) => basename(each))])
  t.is(await readFile(join(last, 'log'), 'utf8'), String(KEPT_RUNS_MAX + 1))
  t.is((await stat(last)).mode & 0o077, 0)
})
