import { join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { readNamedBytes, tryFile, withControl } from '@hsmlab/adapter-node/local'
import { type Host, type PrivateOptions, saveState } from '@hsmlab/instance'
import { READY_MADE } from '@hsmlab/instance/facts'
import type { AsyncResult } from '@hsmlab/operator-api'
import type { Recipe } from '@hsmlab/scenario'
import {
  actions,
  clusterPlaces,
  commandsOn,
  loadTarget,
  loginProblemOf,
  makeKeysAndUsers,
  OK,
  prepareInstance,
  runningInstance,
  setClusterVariables,
  untilAgreed,
  STEADY_MILLIS_MAX,
  type Subject,
  withOneCluster,
  withReached,
} from '@hsmlab/scenario/engine'
import type { Outage } from '../plan/plan.ts'
import { outagesOf } from '../search/run-list.ts'
import type { RunSetup } from './host-lab.ts'
import { saveSetupFiles } from './setup-files.ts'

export type StartingState = RunSetup & Readonly<{ outages: ReadonlyArray<Outage>; rulesOff: ReadonlyArray<string> }>

const INPUT_BYTES_MAX = 64 * 1024 * 1024

/** Saves the state of a running instance to `file`, and the user's files beside it, so that every run can start from it. `instance`: that instance's options. */
export const saveStartingState = async (
  { dataDirectory, file }: Readonly<{ dataDirectory: string; file: string }>,
  instance: PrivateOptions,
  subject: Subject,
  variables: RunSetup['variables'],
): AsyncResult<StartingState> => {
  const input = subject.input === undefined ? E.right(undefined) : await readNamedBytes(subject.input, INPUT_BYTES_MAX)
  if (E.isLeft(input)) return E.left({ code: 'InputUnreadable', message: input.left })
  const status = await withControl(dataDirectory, (control) => control.call('status', {}))
  if (E.isLeft(status)) return status
  const saved = await saveState({ dataDirectory, file })
  if (E.isLeft(saved)) return saved
  const files = await tryFile('The files that the setup wrote to $HSMLAB_DATA cannot be copied', () =>
    saveSetupFiles(dataDirectory, `${file}-files`),
  )
  if (E.isLeft(files)) return E.left({ code: 'SetupFilesFailed', message: files.left })
  return E.right({
    files: files.right,
    cache: { contents: new Map() },
    subject,
    variables,
    input: input.right,
    instance: {
      ...instance,
      stateFile: file,
      fixturesFile: undefined,
      stateOrigin: instance.stateOrigin ?? { stateFile: instance.stateFile, fixturesFile: instance.fixturesFile },
    },
    outages: outagesOf(withOneCluster(status.right)),
    rulesOff: status.right.rulesOff ?? [],
  })
}

/** Starts an instance, runs the setup and the steps of a recipe on it, and saves its state. */
export const prepare = async (
  host: Host,
  options: PrivateOptions,
  recipe: Recipe,
  signal: AbortSignal,
): AsyncResult<StartingState> => {
  const instance = { ...options, strict: recipe.strict, empty: options.empty || recipe.setup.product === 'empty' }
  const environment = await host.start(instance)
  if (E.isLeft(environment)) return environment
  const commands = commandsOn(environment.right, recipe, signal)
  const done = await withReached(host.dataDirectory, async (reached): AsyncResult<unknown> => {
    const running = await runningInstance(reached)
    if (E.isLeft(running)) return running
    const [hsmlab, scenario] = [running.right, { name: 'explore', duration: 0, setup: recipe.setup }]
    const configured = await prepareInstance(scenario, hsmlab, true)
    if (E.isLeft(configured)) return configured
    if (recipe.setup.hsms !== undefined && (await untilAgreed(hsmlab, STEADY_MILLIS_MAX, signal)) === undefined)
      return E.left({ code: 'SetupFailed', message: 'The HSMs of the cluster did not become ACTIVE in time.' })
    const status = await hsmlab.status()
    if (E.isLeft(status)) return status
    const timeline = recipe.steps.map((action) => ({ _tag: 'action', at: 0, action }) as const)
    // A saved state may have other passwords than the published ones.
    const problem =
      options.stateFile && (await loginProblemOf({ ...scenario, name: 'The setup', timeline }, hsmlab, status.right))
    if (problem) {
      const message = `${problem} Create the keys and users in the setup's command, or before you save the state.`
      return E.left({ code: 'SetupFailed', message })
    }
    setClusterVariables(commands, status.right)
    const { admin, cryptoUser } = READY_MADE
    const target = loadTarget(hsmlab, { pin: `${cryptoUser.username}:${cryptoUser.password}`, admin }, [], signal)
    const labelOf = (key: string): string => `explore-${key}`
    const places = clusterPlaces(hsmlab, 1, labelOf)
    places.number(status.right)
    const actor = actions({ instance: hsmlab, places, target, commands, labelOf, signal })
    try {
      const created = await makeKeysAndUsers(scenario, actor)
      for (const step of E.isLeft(created) ? [] : recipe.steps) {
        const code = await actor.run(step)
        if (code === OK) continue
        const what =
          step.do === 'run' ? `setup command failed (${code.split(':')[0]})` : `step ${step.do} failed: ${code}`
        const output = commands.output().lines.map(({ text }) => text)
        return E.left({ code: 'SetupFailed', message: [`The ${what}.`, ...output].join('\n  ') })
      }
      return created
    } finally {
      actor.close()
    }
  })
  if (E.isLeft(done)) return done
  const place = { dataDirectory: host.dataDirectory, file: join(host.folder, 'state') }
  return saveStartingState(place, { ...instance, hsms: recipe.setup.hsms }, recipe.subject, commands.added())
}
