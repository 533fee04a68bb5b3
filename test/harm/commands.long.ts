import { setTimeout as after } from 'node:timers/promises'
import test from 'ava'
import type { HsmId } from '@hsmlab/domain'
import { EXERCISES } from '@hsmlab/learn'
import { type Fault, faultArguments, faultKind, faultNames } from '@hsmlab/operator-api'
import { casesOf } from '../reset/fault-cases.ts'
import { until } from '../support/until.ts'
import { COMMANDS, DESTRUCTIVE_FAULTS } from './commands.ts'
import { filesOf, ledgerOf } from './ledger.ts'
import { HISTORIES, livedIn } from './lived-in.ts'
import { changesSince, runOn, unnamed } from './try-command.ts'

const NOTHING = { lost: [], added: [] }
/** A command that runs until Ctrl-C gets this long to do harm. */
const ENDLESS_MILLIS = 5000

const split = (line: string): ReadonlyArray<string> => line.split(' ').filter((each) => each !== '')
const injecting = (fault: Fault): ReadonlyArray<string> => ['chaos', ...split(faultArguments(fault))]

for (const history of HISTORIES) {
  test.serial(`commands that only read, create or refuse spare an instance with ${history}`, async (t) => {
    const instance = await livedIn(t, history)
    const before = await ledgerOf(instance)
    const wrongEnds: string[] = []
    for (const [path, treatment] of Object.entries(COMMANDS)) {
      if (treatment.kind !== 'spares') continue
      const { args, exits = [0], isEndless } = treatment
      const { status, stderr, stdout } = await runOn(
        instance,
        split(`${path} ${args}`),
        isEndless && (() => after(ENDLESS_MILLIS)),
      )
      if (!exits.includes(status ?? -1)) wrongEnds.push(`${path}: ${status} ${stderr} ${stdout.slice(-300)}`)
      t.deepEqual(await changesSince(instance, before), NOTHING, path)
    }
    t.deepEqual(wrongEnds, [])
  })

  test.serial(`an interrupted benchmark and the exercises spare an instance with ${history}`, async (t) => {
    const instance = await livedIn(t, history)
    const before = await ledgerOf(instance)
    const bench = await runOn(instance, ['bench', '--running'], (isOver) =>
      until(instance.status, ({ faults }) => faults.length > 1 || isOver()),
    )
    t.not(bench.status, null, bench.stderr)
    t.deepEqual(await changesSince(instance, before), NOTHING, 'bench')
    for (const { name } of EXERCISES) {
      const { status, stderr } = await runOn(instance, ['learn', name, '--data', instance.data], () =>
        after(ENDLESS_MILLIS),
      )
      t.not(status, null, `${name}: ${stderr}`)
      t.deepEqual(await changesSince(instance, before), NOTHING, name)
    }
  })

  test.serial(`the other faults spare an instance with ${history}`, async (t) => {
    const instance = await livedIn(t, history)
    const before = await ledgerOf(instance)
    for (const name of faultNames.filter((each) => !DESTRUCTIVE_FAULTS.includes(each))) {
      const fault = casesOf(name, instance.hsmIds[0] as HsmId).at(-1) as Fault
      const { status, stdout, stderr } = await runOn(instance, [...injecting(fault), '--json'])
      const { id, error } = JSON.parse(stdout) as Readonly<{ id?: string; error?: Readonly<{ code: string }> }>
      // One process cannot kill a single service.
      t.true(status === 0 || error?.code === 'NotPossibleHere', `${name}: ${stdout}`)
      t.is(stderr, '', name)
      if (status === 0 && !faultKind(name).atOnce)
        t.is((await instance.hsmlab('chaos', 'heal', id ?? '')).status, 0, name)
      t.deepEqual((await changesSince(instance, before)).lost, [], name)
    }
  })

  const destructions = [
    ...faultNames
      .filter((each) => DESTRUCTIVE_FAULTS.includes(each))
      .map((name) => ({
        name,
        argsOf: (hsm: HsmId) => injecting(casesOf(name, hsm)[0]),
      })),
    ...Object.entries(COMMANDS).flatMap(([name, each]) =>
      each.kind === 'destroys' ? { name, argsOf: () => split(`${name} ${each.args}`) } : [],
    ),
  ]
  for (const { name, argsOf } of destructions) {
    test.serial(
      `${name} names all that it destroys, and then needs --yes, on an instance with ${history}`,
      async (t) => {
        const instance = await livedIn(t, history)
        const before = await ledgerOf(instance)
        const hsmId = instance.hsmIds[0] as HsmId
        const unconfirmed = await runOn(instance, argsOf(hsmId))
        const isRefused = /Nothing was changed\. Add --yes/.test(unconfirmed.stderr)
        if (isRefused) t.deepEqual([unconfirmed.status, await changesSince(instance, before)], [1, NOTHING])
        const { status, stderr } = isRefused ? await runOn(instance, [...argsOf(hsmId), '--yes']) : unconfirmed
        t.is(status, 0, stderr)
        if (name !== 'clock forward')
          await until(instance.status, ({ clusters }) => clusters[0]?.hsms.every((hsm) => hsm.hsmId !== hsmId) === true)
        const { lost } = await changesSince(instance, before)
        t.deepEqual(unnamed(lost, stderr), [], stderr)
        t.deepEqual([stderr !== '', isRefused], [lost.length > 0, lost.length > 0], stderr)
      },
    )
  }
}

for (const [path, treatment] of Object.entries(COMMANDS)) {
  if (treatment.kind !== 'resets') continue
  test.serial(`${path} spares the user's files in the data folder`, async (t) => {
    const instance = await livedIn(t, 'changed passwords')
    const before = await filesOf(instance)
    const { status, stderr } = await runOn(instance, split(`${path} ${treatment.args}`))
    t.is(status, 0, stderr)
    t.deepEqual(await filesOf(instance), before)
  })
}
