import { join } from 'node:path'
import { createInterface } from 'node:readline'
import type { ExecutionContext } from 'ava'
import { moreSignatures, noneFailed, succeeds } from '../support/cluster.ts'
import { until } from '../support/until.ts'
import { PIN, type Instance } from '../support/instance.ts'
import { root } from '../support/repository.ts'
import { killGroup, launch } from '../support/run.ts'
import type { Signer } from '../support/signers.ts'
import { toolOf } from '../support/tools.ts'

/** Takes a zone down while the signers run. Returns the errors of their calls, each of which must succeed when it is repeated. */
export const failuresInLostZone = async (t: ExecutionContext, instance: Instance, signers: ReadonlyArray<Signer>) => {
  const failures = (): ReadonlyArray<string> => signers.flatMap((signer) => signer.retries())
  const stop = async (): Promise<void> => void (await Promise.all(signers.map((signer) => signer.stop())))
  t.teardown(stop)
  await moreSignatures(signers, 3)
  t.deepEqual(failures(), [])
  await succeeds(t, instance, 'chaos', 'kill-az', 'us-east-1a')
  await until(
    async () => failures(),
    ({ length }) => length > 0,
  )
  await moreSignatures(signers, 10)
  await stop()
  await succeeds(t, instance, 'chaos', 'heal')
  noneFailed(t, signers, 'after a retry')
  t.true(failures().length <= signers.length, 'each signer has one call under way')
  return new Set(failures())
}

/** Starts a Java program. Returns a function that sends it commands and resolves to its responses. */
export const javaProgram = (t: ExecutionContext, jar: string, data: string, variables: NodeJS.ProcessEnv = {}) => {
  const source = join(root, 'test/jce/CloudHsmLogins.java')
  const env = { ...process.env, HSMLAB_DATA: data, ...variables }
  const java = launch(toolOf(t, 'java'), ['-XX:TieredStopAtLevel=1', '-cp', jar, source, PIN], { env })
  t.teardown(() => killGroup(java))
  const lines = createInterface(java.stdout)[Symbol.asyncIterator]()
  return async (...commands: ReadonlyArray<string>): Promise<string> => {
    const answers: string[] = []
    for (const command of commands) {
      java.stdin.write(`${command}\n`)
      answers.push(String((await lines.next()).value))
    }
    return answers.join(', ')
  }
}
