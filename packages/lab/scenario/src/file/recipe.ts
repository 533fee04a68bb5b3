import type { ExploreStep, Subject } from './explore-step.ts'
import type { Scenario } from './scenario.ts'
import type { Action } from './steps.ts'
import { actionsOf } from './uses.ts'

/** Everything that a run needs besides its faults: the instance, the steps that create the starting state, and the program. */
export type Recipe = Readonly<{
  setup: NonNullable<Scenario['setup']>
  /** `undefined`: neither the command line nor the scenario says. */
  strict: boolean | undefined
  steps: ReadonlyArray<Action>
  subject: Subject
  /** If the scenario has several clients, each is tested on its own. `subject` is then the first one. */
  clients?: ReadonlyArray<Readonly<{ name: string; subject: Subject }>>
  /** The program is the container of this compose service. The subject's command then only names it in reports. */
  service?: string
}>

/** The first step `do: explore`, which the scenario of a finding has. */
export const exploreStepOf = (scenario: Scenario): ExploreStep | undefined =>
  actionsOf(scenario).find((action) => action.do === 'explore')
