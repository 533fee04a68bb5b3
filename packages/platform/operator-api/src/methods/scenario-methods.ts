import * as t from 'io-ts'
import { oneOf, struct } from '@hsmlab/base'
import { optional } from '../status/instance-status.ts'

const Nothing = t.strict({})
const Texts = t.readonlyArray(t.string)

/** The names by which a run's keys and users can be found, and its other possible `effects`. The run announces them before its first change. */
export const RunFootprint = t.strict({ keyPrefix: t.string, users: Texts, effects: Texts })
export type RunFootprint = t.TypeOf<typeof RunFootprint>

/** The keys and users of a run that are still on an HSM. `commands` remove them. With `problem`, there may be more. */
const Leftovers = struct({ keyCount: t.number, users: Texts, commands: Texts }, { problem: t.string })
export type Leftovers = t.TypeOf<typeof Leftovers>

/**
 * A run that `runScenario` has started. `isFresh`: it has a temporary instance. `lines`: its latest output. Only a `finished` run has
 * a report. An `interrupted` run has ended early without one, and a run that is `not run` has changed nothing. `problem` says why.
 */
export const ScenarioRun = struct(
  {
    id: t.string,
    name: t.string,
    isFresh: t.boolean,
    state: oneOf('running', 'stopping', 'finished', 'interrupted', 'not run'),
    lines: Texts,
  },
  { problem: t.string, footprint: RunFootprint, leftovers: Leftovers },
)
export type ScenarioRun = t.TypeOf<typeof ScenarioRun>

/** A run belongs to the instance: it continues when its caller disconnects, and the last run is stored in the data folder. */
export const SCENARIO_METHODS = {
  /** The built-in scenarios. `duration` is in milliseconds. `isFresh`: the scenario runs on its own new instance. */
  scenarios: {
    params: Nothing,
    result: t.strict({
      scenarios: t.readonlyArray(
        struct(
          { name: t.string, description: t.string },
          { topic: t.string, duration: t.number, isFresh: t.boolean, lasting: Texts },
        ),
      ),
    }),
  },
  /** Starts a built-in scenario, unless another one runs. A scenario that cannot use this instance gets a temporary one. */
  runScenario: { params: t.strict({ name: t.string }), result: Nothing },
  /** The current or last run. Its `leftovers` follow in a later response, and are read again every few seconds. */
  scenarioRun: { params: Nothing, result: optional({ run: ScenarioRun }) },
  /** Asks a run to heal its faults, remove its keys and end. */
  stopScenario: { params: t.strict({ id: t.string }), result: Nothing },
  /** Streams the report of the last run, as `hsmlab chaos run` has written it. */
  scenarioReport: {
    params: t.strict({ id: t.string, format: oneOf('html', 'json') }),
    event: t.strict({ text: t.string }),
    result: Nothing,
  },
} as const
export type ScenarioMethods = typeof SCENARIO_METHODS
