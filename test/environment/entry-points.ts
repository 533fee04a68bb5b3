import { once } from 'node:events'
import { readFile, rm } from 'node:fs/promises'
import { delimiter, join } from 'node:path'
import type { ExecutionContext } from 'ava'
import { NODE, SH } from '@hsmlab/ports/programs'
import { makeProject } from '../kits/project.ts'
import { ownNetwork } from '../support/own-network.ts'
import { root } from '../support/repository.ts'
import { killGroup, launch, run } from '../support/run.ts'
import { hasTools, toolOf } from '../support/tools.ts'
import { awsConfigOf, ELSEWHERE, type Setting } from './settings.ts'

/** `line` starts the program in `$PROBE` as a user would. `tool`: a program that it needs, whose path is in `$TOOL`. */
export type EntryPoint = Readonly<{
  line: string
  files?: Readonly<Record<string, string>>
  tool?: Parameters<typeof toolOf>[1]
}>

export const besideInstance = (line: string): string => `hsmlab up --detach && (${line}); hsmlab down`

export const ENTRY_POINTS: Readonly<Record<string, EntryPoint>> = {
  'hsmlab run': { line: 'hsmlab run -- "$PROBE"' },
  'hsmlab env': { line: besideInstance('eval "$(hsmlab env)" && "$PROBE"') },
  'hsmlab env for GitHub': {
    line: besideInstance(
      'hsmlab env --format github >lines && while read -r line; do export "$line"; done <lines && "$PROBE"',
    ),
  },
  'a scenario': {
    line: 'hsmlab chaos run probe.yaml --fresh -- "$PROBE"',
    files: { 'probe.yaml': 'name: probe\nduration: 1s\n' },
  },
  'a search': { line: 'hsmlab chaos explore --jobs 1 --seconds 1 -- "$PROBE"' },
  startCluster: { line: '"$PROBE_NODE" node_modules/hsmlab/test/environment/probe/suite.mjs' },
  pytest: {
    tool: 'pytest with PyKCS11',
    line: 'PYTHONPATH=node_modules/hsmlab/packages/testing/pytest "$TOOL" -B -m pytest -p pytest_hsmlab.plugin --hsmlab test_probe.py',
    files: { 'test_probe.py': 'import os, subprocess\ndef test_probe(): subprocess.run(os.environ["PROBE"])\n' },
  },
  JUnit: {
    tool: 'junit5',
    line: 'java -cp node_modules/hsmlab/packages/jce-provider/dist/hsmlab-junit.jar:/usr/share/java/junit-jupiter-api.jar Suite.java',
    files: {
      'Suite.java': `class Suite {
  public static void main(String[] arguments) throws Exception {
    ProcessBuilder probe = new ProcessBuilder(System.getenv("PROBE"));
    probe.environment().clear();
    probe.environment().putAll(new hsmlab.junit.HsmlabExtension().environment());
    probe.start().waitFor();
  }
}`,
    },
  },
  'the recipe for Go': {
    tool: 'go',
    line: 'cp node_modules/hsmlab/examples/go/go.mod node_modules/hsmlab/examples/go/hsmlab_test.go . && "$TOOL" test -tags hsmlab -vet=off',
    files: {
      'probe_test.go': `package orders
import ("os"; "os/exec"; "testing")
func TestProbe(t *testing.T) { freshCluster(t); check(exec.Command(os.Getenv("PROBE")).Run()) }`,
    },
  },
}

const OF_AN_SDK = 'AWS_CLOUDHSM 000000000000 1 0\n'

/** All three clients got their answers from the instance, and nothing went elsewhere. */
export const REACHED = { answers: `${OF_AN_SDK}AWS_CLOUDHSM\n${OF_AN_SDK}`, strays: '' }

const STRAY_SERVER = `net.createServer((socket) => {
  fs.appendFileSync('strays', 'a connection\\n')
  socket.destroy()
}).listen(${new URL(ELSEWHERE).port}, '127.0.0.1', () => console.log('ready'))`

export type Probe = (setting: Setting) => Promise<Readonly<{ result: typeof REACHED; output: string }>>

/** Prepares a project in a network namespace that has only loopback. `undefined` if a program is missing. */
export const probeThrough = async (
  t: ExecutionContext,
  { line, files = {}, tool }: EntryPoint,
): Promise<Probe | undefined> => {
  if (!hasTools(t, 'root', 'busybox', 'botocore', ...(tool ? [tool] : []))) return undefined
  const [{ folder: cwd, file, write }, enter] = [await makeProject(t), await ownNetwork(t, toolOf(t, 'busybox'))]
  for (const [name, text] of Object.entries(files)) await write(name, text)
  const server = launch(...enter(NODE, ['-e', STRAY_SERVER]), { cwd })
  t.teardown(() => killGroup(server))
  await once(server.stdout, 'data')
  const textOf = (name: string): Promise<string> => readFile(file(name), 'utf8').catch(() => '')
  return async (setting) => {
    for (const name of ['answers', 'strays']) await rm(file(name), { force: true })
    await write('aws-config', awsConfigOf(setting))
    const env = {
      ...process.env,
      PATH: [file('node_modules/.bin'), process.env['PATH']].join(delimiter),
      HSMLAB_DATA: file('data'),
      PROBE: join(root, 'test/environment/probe/probe.sh'),
      PROBE_NODE: NODE,
      PROBE_PYTHON: toolOf(t, 'botocore'),
      TOOL: tool && toolOf(t, tool),
      AWS_CONFIG_FILE: file('aws-config'),
      AWS_SHARED_CREDENTIALS_FILE: file('no-credentials'),
      AWS_EC2_METADATA_DISABLED: 'true',
      ...setting.variables,
    }
    const { text } = await run(...enter(SH, ['-c', line]), { cwd, env })
    return {
      result: { answers: await textOf('answers'), strays: await textOf('strays') },
      output: text + (await textOf('errors')),
    }
  }
}
