import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import test from 'ava'
import { p11KitModule, pkcs11Module } from '@hsmlab/pkcs11-module'
import { leaveOut } from '@hsmlab/ports/programs'
import { loadGenerator } from '../src/load.ts'
import { measureOwnProgram } from '../src/measure-own-program.ts'
import { measureKeyMemory } from '../src/measure-key-memory.ts'

test('the benchmark times starts, resets of both kinds of instance, and chaos explore', async (t) => {
  if (p11KitModule() === undefined || pkcs11Module() === undefined)
    return leaveOut(t, 'this machine lacks p11-kit or a C compiler')
  const folder = mkdtempSync(join(tmpdir(), 'hsmlab-bench-'))
  t.teardown(() => rmSync(folder, { recursive: true, force: true }))
  const figures = await measureOwnProgram(await loadGenerator(folder), folder, {
    starts: 1,
    resetKeys: 10,
  })
  const { runMillis, fromStateMillis, resetMillis, temporaryResetMillis, exploreRunsPerMinute } = figures
  t.deepEqual(
    [runMillis, fromStateMillis, resetMillis, temporaryResetMillis].map(({ length }) => length),
    [1, 1, 9, 9],
  )
  const { emptyMillis, hsmKeysMillis, kmsKeysMillis } = figures.kitResets
  t.deepEqual([emptyMillis.length, hsmKeysMillis.length, kmsKeysMillis.length], [9, 9, 9])
  t.true(exploreRunsPerMinute > 0)
})

test('the live memory of 1,000 keys does not depend on how many keys are measured', async (t) => {
  if (p11KitModule() === undefined || pkcs11Module() === undefined)
    return leaveOut(t, 'this machine lacks p11-kit or a C compiler')
  const folder = mkdtempSync(join(tmpdir(), 'hsmlab-bench-'))
  t.teardown(() => rmSync(folder, { recursive: true, force: true }))
  const load = await loadGenerator(folder)
  const few = await measureKeyMemory(load, join(folder, 'few'), 1000)
  const many = await measureKeyMemory(load, join(folder, 'many'), 3000)
  t.log({ few, many })
  t.true(many > 0 && Math.abs(few - many) < many / 3)
})
