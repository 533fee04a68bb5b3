import type { ExecutionContext } from 'ava'
import { CloudHSMV2 } from '@aws-sdk/client-cloudhsm-v2'
import { KMS } from '@aws-sdk/client-kms'
import { NODE } from '@hsmlab/ports/programs'
import { ADMIN, bin, type CliLogin, type Instance, USER1 } from '../support/instance.ts'
import { run } from '../support/run.ts'

export const USER1_VARIABLES = { CLOUDHSM_ROLE: USER1.role, CLOUDHSM_PIN: USER1.pin }

/** Commands on an instance, typed as one line. Those that prepare a test must succeed. */
export const commandsOn = (t: ExecutionContext, instance: Instance) => {
  const cli = async (line: string, login: CliLogin = line.startsWith('user') ? ADMIN : USER1): Promise<string> => {
    const { status, text } = await instance.cloudhsmCli(login, ...line.split(' '))
    t.is(status, 0, text)
    return text
  }
  const backup = (line: string, variables: NodeJS.ProcessEnv = USER1_VARIABLES) =>
    run(NODE, [bin('hsmlab'), 'backup', ...line.split(' ')], {
      cwd: instance.folder,
      env: { ...instance.env, ...variables },
    })
  const succeeds = async (line: string, variables?: NodeJS.ProcessEnv): Promise<string> => {
    const { status, stdout, text } = await backup(line, variables)
    t.is(status, 0, text)
    return stdout.toString().trim()
  }
  const clusterIds = async () => (await instance.status()).clusters.map(({ clusterId }) => clusterId)
  /** The command fails before its first step. */
  const isRefused = async (line: string, cause: RegExp, variables?: NodeJS.ProcessEnv): Promise<string> => {
    const { status, stderr, text } = await backup(line, variables)
    t.is(status, 1, text)
    t.regex(stderr, cause)
    t.notRegex(text, /CreateCluster/)
    return stderr
  }
  const options = {
    endpoint: instance.ready.endpoint,
    region: 'us-east-1',
    credentials: { accessKeyId: 'test', secretAccessKey: 'test' },
  }
  const generate = (label: string, more = '') =>
    cli(`key generate-symmetric aes --label ${label} --key-length-bytes 32${more}`)
  return { cli, backup, succeeds, isRefused, clusterIds, generate, hsm: new CloudHSMV2(options), kms: new KMS(options) }
}
