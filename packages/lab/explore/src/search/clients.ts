/**
 * A program with several clients is searched like a suite with several tests. Each client has its own clean runs, and runs alone under the
 * faults on its calls, so that no other client can take a fault or hide a failure. Its name is the `test` of those calls.
 */
import * as E from 'fp-ts/lib/Either.js'
import { invariant } from '@hsmlab/base'
import type { AsyncResult } from '@hsmlab/operator-api'
import type { Recipe } from '@hsmlab/scenario'
import { reachesHsm, type Subject } from '@hsmlab/scenario/engine'
import { type Outage, type Plan, testOf } from '../plan/plan.ts'
import type { Baseline } from '../trial/baseline.ts'
import { catchLabFailure } from '../trial/lab.ts'
import { type PlanRunner, planRunner } from '../trial/plan-runner.ts'

/** The only client of a program has no name. */
export type Client = Readonly<{ name?: string; subject: Subject; baseline: Baseline }>
export type Clients = readonly [Client, ...Client[]]

type InTest = Readonly<{ test?: string }>

const inTest = <A extends InTest>({ test: _old, ...rest }: A, test: string): A =>
  ({ ...rest, ...(test !== '' && { test }) }) as A

/** A client may itself be a suite. The names of clients have no spaces. */
const joinedName = ({ name }: Client, test: string | undefined): string => [name ?? [], test ?? []].flat().join(' ')

const ofClient = <A extends InTest>(client: Client, own: A): A => inTest(own, joinedName(client, own.test))

const mapTests = (plan: Plan, map: <A extends InTest>(own: A) => A): Plan =>
  plan.map((fault) => (fault._tag === 'call' ? { ...fault, call: map(fault.call) } : map(fault)))

/** Makes the clean runs of each client. `measure` rejects with `LabFailure`. */
export const measureClients = async (
  { clients, subject }: Recipe,
  measure: (subject: Subject) => Promise<Baseline>,
): AsyncResult<Clients> => {
  const measured: Client[] = []
  for (const client of clients ?? [{ subject }]) {
    const baseline = await catchLabFailure(() => measure(client.subject))
    if (E.isLeft(baseline)) {
      const prefix = 'name' in client ? `The client ${client.name} cannot be searched. ` : ''
      return E.left({ ...baseline.left, message: prefix + baseline.left.message })
    }
    measured.push({ ...client, baseline: baseline.right })
  }
  const [first, ...others] = measured
  invariant(first !== undefined, 'a program has a client')
  return E.right([first, ...others])
}

/** The clean runs of all clients, for the list of runs and for the report. */
export const baselineOf = (clients: Clients): Baseline => ({
  ...clients[0].baseline,
  calls: clients.flatMap((client) => client.baseline.calls.map((call) => ofClient(client, call))),
  unrecorded: clients.reduce((sum, { baseline }) => sum + baseline.unrecorded, 0),
  warnings: [...new Set(clients.flatMap(({ baseline }) => baseline.warnings))],
  millis: Math.max(...clients.map(({ baseline }) => baseline.millis)),
})

/** Only a client that uses the HSMs gets outages. In a suite that names its tests, the first such test gets them. */
export const outagesFor = (clients: Clients, outages: ReadonlyArray<Outage>): ReadonlyArray<Outage> =>
  clients.flatMap((client) => {
    const call = client.baseline.calls.find((each) => each.phase !== 'start-up' && reachesHsm(each))
    return call === undefined ? [] : outages.map((outage) => inTest(outage, joinedName(client, call.test)))
  })

/** The client that a plan belongs to, and the plan as a search of that client alone would have it. */
export const splitPlan = (clients: Clients, plan: Plan): Readonly<{ client: Client; plan: Plan }> => {
  if (clients[0].name === undefined) return { client: clients[0], plan }
  const [name, ...test] = (testOf(plan) ?? '').split(' ')
  const client = clients.find((each) => each.name === name)
  invariant(client !== undefined, 'a plan names its client')
  return { client, plan: mapTests(plan, (own) => inTest(own, test.join(' '))) }
}

/** Runs each plan on its own client. */
export const clientRunner = (
  clients: Clients,
  stop: AbortSignal,
): Readonly<{ run: PlanRunner['run']; leftOut: () => PlanRunner['leftOut'] }> => {
  const runners = new Map(clients.map((client) => [client, planRunner(client.subject, client.baseline, stop)]))
  return {
    run: async (labOf, whole, ...rest) => {
      const { client, plan } = splitPlan(clients, whole)
      const trial = await runners.get(client)?.run(labOf, plan, ...rest)
      const named = <A extends InTest>(own: A): A => ofClient(client, own)
      return trial && { ...trial, plan: mapTests(trial.plan, named), calls: trial.calls.map(named) }
    },
    leftOut: () =>
      new Map(
        [...runners].flatMap(([client, { leftOut }]) =>
          [...leftOut].map(([test, why]) => [joinedName(client, test), why]),
        ),
      ),
  }
}
