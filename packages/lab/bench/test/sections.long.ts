import test from 'ava'
import { findNatsServer } from '@hsmlab/adapter-nats/testing'
import { p11KitModule, pkcs11Module } from '@hsmlab/pkcs11-module'
import { leaveOut } from '@hsmlab/ports/programs'
import { BREADTH_CASES } from '../src/breadth-cases.ts'
import type { BreadthRow, Figures } from '../src/figures.ts'
import { runTool } from '../src/run-tool.ts'
import { HSMLAB } from '../src/targets.ts'

const RUN_MEMBERS = ['machine', 'rounds', 'secondsEach']
const NO_PROGRAMS = { PATH: '/nonexistent' }

const benchOnly = async (sections: string, env = {}): Promise<Figures> =>
  JSON.parse(
    await runTool(process.execPath, [HSMLAB, 'bench', '--quick', '--json', '--only', sections], env),
  ) as Figures

test.serial('a section without PKCS#11 calls runs without a compiler', async (t) => {
  t.deepEqual(Object.keys(await benchOnly('start', NO_PROGRAMS)), [...RUN_MEMBERS, 'readyMillis'])
})

test.serial('the client section compares hsmlab/client with the module, and times its import', async (t) => {
  if (p11KitModule() === undefined || pkcs11Module() === undefined)
    return leaveOut(t, 'this machine lacks p11-kit or a C compiler')
  const { client, ...others } = await benchOnly('client')
  t.deepEqual(Object.keys(others), RUN_MEMBERS)
  t.is(client!.ratio, client!.perSecond / client!.ownModulePerSecond)
  const { retried, ...figures } = client!
  t.true(Number.isInteger(retried))
  t.true(
    Object.values(figures)
      .flat()
      .every((figure) => figure > 0),
  )
})

test.serial('the breadth section measures every row whose programs are installed', async (t) => {
  if (p11KitModule() === undefined || pkcs11Module() === undefined)
    return leaveOut(t, 'this machine lacks p11-kit or a C compiler')
  const { breadth = [], ...others } = await benchOnly('breadth')
  t.deepEqual(Object.keys(others), RUN_MEMBERS)
  t.is(breadth.length, BREADTH_CASES.flatMap(([, , clients]) => clients).length)
  const gaps = breadth.filter(({ costRatio = 0 }) => costRatio <= 0)
  const isForLackOfProgram = ({ notMeasured = '' }: BreadthRow) =>
    /not installed|without a JDK|ENOENT/.test(notMeasured)
  t.deepEqual(
    gaps.filter((row) => !isForLackOfProgram(row)),
    [],
  )
  if (gaps.length > 0) leaveOut(t, 'this machine lacks SoftHSM2 or a JDK')
})

test.serial('the section over NATS keeps its echo process until it has measured', async (t) => {
  if (findNatsServer() === undefined) return leaveOut(t, 'this machine lacks nats-server')
  const { distributed } = await benchOnly('nats')
  t.is(distributed?.failed, 0)
})

test.serial('the signer repeats the call that fails with its zone, and no signature is given up', async (t) => {
  if (p11KitModule() === undefined) return leaveOut(t, 'this machine lacks p11-kit')
  const { zoneLoss, zoneCut } = await benchOnly('zones')
  t.deepEqual([zoneLoss?.failed, zoneCut?.failed], [0, 0])
  t.true(zoneLoss!.retried + zoneCut!.retried > 0)
})
