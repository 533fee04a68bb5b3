import { randomBytes } from 'node:crypto'
import { join } from 'node:path'
import type { ExecutionContext } from 'ava'
import type { ClusterMode } from '@hsmlab/crypto'
import { RSA_FIXTURES } from '@hsmlab/crypto/noble'
import { quickEngine } from '@hsmlab/crypto/testing'
import { softCluster } from '@hsmlab/pkcs11-server/soft-token'
import type { ClusterId } from '@hsmlab/domain'
import type { Strictness } from '@hsmlab/ports'
import { runningOn } from './instance.ts'
import { type CliResult, runCli } from './run-cli.ts'

const random = { bytes: (count: number): Uint8Array => new Uint8Array(randomBytes(count)) }
const engine = quickEngine({ random, rsaKeys: RSA_FIXTURES })

export type Workbench = Readonly<{
  /** Runs a command as the crypto user. `line` is split at spaces; further arguments may contain spaces. */
  cli: (line: string, ...args: ReadonlyArray<string>) => Promise<CliResult>
  /** The member `data` of a successful command. */
  done: <A>(line: string, ...args: ReadonlyArray<string>) => Promise<A>
  file: (name: string) => string
}>

/** `cloudhsm-cli` with a cluster that computes with noble. Tests check the results with OpenSSL. */
export const workbench = async (
  t: ExecutionContext,
  mode: ClusterMode = 'NON_FIPS',
  strictness?: Strictness,
): Promise<Workbench> => {
  const clusterId = 'cluster-aaaaaaaaaaa' as ClusterId
  const client = softCluster({ engine, randomBytes: random.bytes, users: { user1: 'password1' }, mode, clusterId })
  const { data } = await runningOn(t, [{ clusterId, client }], strictness)
  const cli: Workbench['cli'] = (line, ...args) =>
    runCli(data, [...line.split(' '), ...args], { as: ['crypto-user', 'user1:password1'] })
  return {
    cli,
    done: async <A>(line: string, ...args: ReadonlyArray<string>): Promise<A> => {
      const { code, output, errors, data: answered } = await cli(line, ...args)
      t.is(code, 0, output + errors)
      return answered as A
    },
    file: (name) => join(data, name),
  }
}
