import { readFile, rm } from 'node:fs/promises'
import { join } from 'node:path'
import type { ExecutionContext } from 'ava'
import { NODE } from '@hsmlab/ports/programs'
import { bin } from '../support/instance.ts'
import { root } from '../support/repository.ts'
import type { CommandResult } from '../support/run.ts'
import { hasTools, toolOf } from '../support/tools.ts'
import { compile, launcher } from './junit-setup.ts'
import { makeProject, type Project } from './project.ts'

type Kit = Readonly<{
  tool?: Parameters<typeof toolOf>[1]
  run: (t: ExecutionContext, project: Project, path: string) => Promise<CommandResult>
}>

const KITS: Readonly<Record<string, Kit>> = {
  'node:test': { run: (_, { run }) => run(NODE, '--test') },
  vitest: {
    tool: 'vitest',
    run: (t, { run }) => run(NODE, toolOf(t, 'vitest'), 'run', '--testTimeout=60000', '--hookTimeout=60000'),
  },
  jest: { tool: 'jest', run: (t, { run }) => run(NODE, toolOf(t, 'jest'), '--testTimeout=60000', '--transform={}') },
  pytest: {
    tool: 'pytest with PyKCS11',
    run: (t, { run }) =>
      run(toolOf(t, 'pytest with PyKCS11'), '-B', '-m', 'pytest', '-p', 'pytest_hsmlab.plugin', '--hsmlab'),
  },
  maven: {
    tool: 'junit5',
    run: async (t, project, path) => {
      await compile(t, project, path)
      return project.run(toolOf(t, 'java'), ...launcher('HsmlabTest'))
    },
  },
}

const MISSED = /1 fault hit no call.*(kms:Decrypt|C_Decrypt).*since its injection: .*(kms:Encrypt|C_Sign\w*) \(\d\)/s

/** `file` and its `text` name the project's client. */
export const firstTestCase = (runner: string, client: string, file = 'package.json', text = '{}') => {
  const { tool, run } = KITS[runner]!
  return [
    `the first test for ${runner} with ${client} passes, fails without its retry, and reports a fault that hits nothing`,
    async (t: ExecutionContext) => {
      if (!hasTools(t, 'cloudhsm-jce.jar', 'boto3', ...(tool ? [tool] : []))) return
      const project = await makeProject(t, {
        PYTHONPATH: `${join(root, 'packages/testing/pytest')}:${toolOf(t, 'boto3')}`,
      })
      await project.write(file, text)
      if (client !== 'KMS') await rm(project.file('node_modules/@aws-sdk'))
      const { stdout } = await project.run(
        NODE,
        bin('hsmlab'),
        'init',
        '--json',
        '--runner',
        runner,
        '--region',
        'eu-west-1',
      )
      const [, path = ''] = (JSON.parse(stdout.toString()) as { created: string[] }).created
      const source = await readFile(project.file(path), 'utf8')
      const expect = async (status: number, output: RegExp) => {
        const result = await run(t, project, path)
        t.deepEqual([result.status, output.test(result.text)], [status, true], result.text)
      }
      await expect(0, /pass 1|1 passed|1 tests successful/)
      if (client !== 'KMS') {
        t.notRegex(source, /client-kms|boto3/)
        await project.write(path, source.replace('an order', 'another order'))
        await expect(1, /AssertionError|AssertionFailedError|assert\(received\)/)
        await project.write(path, source)
      }
      await project.removeRetry(path)
      await expect(1, /KMSInvalidStateException|CKR_DEVICE_ERROR/)
      await project.write(path, source.replace('kms:Encrypt', 'kms:Decrypt').replace(/C_Sign(?:Final)?\b/, 'C_Decrypt'))
      await expect(1, MISSED)
      await project.write('hsmlab.yaml', 'project: true')
      await expect(0, MISSED)
      t.is(project.strayRequests(), 0)
    },
  ] as const
}
