import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { withoutNatsCredentials } from '@hsmlab/adapter-nats/testing'
import { findAbove, system } from '@hsmlab/adapter-node/local'
import type { Problem } from '@hsmlab/protocol/local'
import { type NatsServers, type Product, type Scenario, startNatsServers, wantsStrict } from '@hsmlab/scenario'
import { startDetached } from '../detach.ts'
import { down } from '../down.ts'

type Use<A> = (dataDirectory: string, around: (product: Product) => Product) => Promise<E.Either<Problem, A>>

const onProduct = async <A>(
  scenario: Scenario,
  nats: NatsServers | undefined,
  use: Use<A>,
): Promise<E.Either<Problem, A>> => {
  const folder = await mkdtemp(join(tmpdir(), 'hsmlab-chaos-'))
  const args = [
    ...(scenario.setup?.options ?? []),
    ...(scenario.setup?.product === 'empty' ? ['--empty'] : []),
    ...(wantsStrict(scenario) ? ['--strict'] : []),
    ...(nats?.words ?? []),
  ]
  const bin = findAbove(import.meta.url, 'bin/hsmlab.mjs')
  const will = system.processes.cleanupHook({ run: [process.execPath, bin, 'down', '--data', folder], remove: folder })
  try {
    const started = await startDetached(
      folder,
      [...args, '--data', folder, '--port', '0'],
      nats && withoutNatsCredentials(),
    )
    return E.isLeft(started) ? started : await use(folder, nats?.around ?? ((product) => product))
  } finally {
    await down(folder)
    await rm(folder, { recursive: true, force: true })
    will.revoke()
  }
}

/** Starts a product for `use`, and removes it afterwards. */
export const withFreshProduct = async <A>(scenario: Scenario, use: Use<A>): Promise<E.Either<Problem, A>> => {
  if (scenario.requires !== 'nats') return onProduct(scenario, undefined, use)
  const nats = await startNatsServers()
  if (E.isLeft(nats)) return nats
  try {
    return await onProduct(scenario, nats.right, use)
  } finally {
    await nats.right.stop()
  }
}
