import test, { type ExecutionContext } from 'ava'
import { type TokenServer, type TransportKind, TRANSPORT_KINDS } from '../support/house.ts'
import type { ScriptedProgram } from '../support/script.ts'
import { type Build, houseFor, PIN, type Rig, startIn, withRig } from './build.ts'

export const DIGEST = '5a'.repeat(32)
export const ROOM = 512

export type Scene = Readonly<{ house: TokenServer; program: ScriptedProgram; session: string }>

/** Runs a call and returns the number of round trips. */
export const trips = async ({ house }: Scene, run: () => Promise<unknown>): Promise<number> => {
  const before = house.messages()
  await run()
  return house.messages() - before
}

/** Defines the same test for the socket or pipe and for the network. */
export const overBoth =
  (build: Build) =>
  (title: string, run: (t: ExecutionContext, rig: Rig, transportKind: TransportKind) => Promise<void>): void => {
    for (const transportKind of TRANSPORT_KINDS)
      test(
        `${title} (${transportKind})`,
        withRig(build, (t, rig) => run(t, rig, transportKind)),
      )
  }

/** Defines a test with a program that is logged in to a `TokenServer`. */
export const inHouse =
  (build: Build) =>
  (title: string, run: (t: ExecutionContext, scene: Scene) => Promise<void>): void =>
    overBoth(build)(title, async (t, rig, transportKind) => {
      const house = await houseFor(t, rig, transportKind)
      const program = await startIn(t, rig, house.env)
      await program.done('initialize')
      const session = await program.done('open', 1)
      await program.done('login', session, PIN)
      await run(t, { house, program, session })
    })
