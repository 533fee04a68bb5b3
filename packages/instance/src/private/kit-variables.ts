import * as E from 'fp-ts/lib/Either.js'
import type { Environment } from '@hsmlab/adapter-node/local'
import type { AsyncResult } from '@hsmlab/operator-api'
import { pkcs11Module } from '@hsmlab/pkcs11-module'
import { boundModule } from '../variables/bound-files.ts'
import { programVariables } from '../variables/program-environment.ts'
import type { Variable, Warn } from '../variables/remote-variables.ts'
import { type Routing, routingNotice } from '../variables/service-endpoints.ts'
import { OF_ANOTHER_INSTANCE } from './host.ts'
import type { LentInstance } from './loan-messages.ts'

/** `variables`: see `programVariables`. `module`: see `boundModule`. */
export type KitVariables = Readonly<{ variables: ReadonlyArray<Variable>; module: string | undefined }>

/** The changes that a test kit makes to the environment of its tests. Fails if the data folder cannot be written. */
export const kitVariables = async (
  { variables, dataDirectory }: LentInstance,
  inherited: Environment,
  warn: Warn,
  services?: Routing['services'],
): AsyncResult<KitVariables> => {
  const routing = { services }
  const notice = routingNotice(inherited, routing, variables)
  if (notice !== undefined) warn(notice)
  const bound = await boundModule(dataDirectory)
  if (E.isLeft(bound)) return bound
  const [installed, module] = [pkcs11Module(), bound.right]
  // The module of --share stays, because containers cannot read the data folder.
  const own = variables.map(({ name, value }) => ({ name, value: value === installed ? (module ?? value) : value }))
  const stale = [...OF_ANOTHER_INSTANCE].filter((name) => inherited[name]).map((name) => ({ name, value: '' }))
  return E.right({ variables: [...stale, ...programVariables(own, inherited, routing)], module })
}
