import { once } from 'node:events'
import { readdirSync } from 'node:fs'
import { writeFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { BREAKS } from '@hsmlab/console/breaks'
import * as commands from '@hsmlab/console/commands'
import type { Finding, FindingsReport, History, KeyHistory } from '@hsmlab/audit/replay'
import { EXERCISES } from '@hsmlab/learn/exercises'
import { callJson } from '../cloudtrail/calls.ts'
import { makeKey } from '../support/make-key.ts'
import { PROGRAMS_ON_PATH } from '../support/on-path.ts'
import { makeHome, type Instance, startInstance } from '../support/instance.ts'
import { read, root } from '../support/repository.ts'
import { killGroup, launch } from '../support/run.ts'
import { sharedOwner } from '../support/shared-instance.ts'
import { hasTools, toolOf } from '../support/tools.ts'
import { until } from '../support/until.ts'

const owner = sharedOwner(test)
let instance: Instance
test.before(async () => {
  instance = await startInstance(owner)
})

type InstanceFolders = Pick<Instance, 'folder' | 'data'>

/** A shell that is set up as in docs/operate/console.md. It exits at the first command that fails. */
const shellWith = (t: ExecutionContext, command: string, { folder, data }: InstanceFolders) => {
  const aws = command.includes('aws ') ? `PATH='${dirname(toolOf(t, 'aws'))}':"$PATH"` : ''
  const env = { ...(data === instance.data ? instance.env : process.env), HSMLAB_DATA: data }
  const script = ['set -e', PROGRAMS_ON_PATH, aws, command].join('\n')
  const shell = launch(toolOf(t, 'bash'), ['-c', script], { cwd: folder, env })
  t.teardown(() => killGroup(shell))
  shell.stdin.end()
  const seen = { output: '', hasEnded: false }
  for (const stream of [shell.stdout, shell.stderr])
    stream.on('data', (chunk: Buffer) => (seen.output += chunk.toString()))
  const ended = once(shell, 'close').finally(() => (seen.hasEnded = true))
  return { shell, seen, ended }
}

/** Checks that the command exits with `status` and prints `expected`. */
const ends = async (t: ExecutionContext, command: string, expected: RegExp, status = 0): Promise<void> => {
  const { seen, ended } = shellWith(t, command, instance)
  t.deepEqual(await ended, [status, null], `${command}\n${seen.output}`)
  t.regex(seen.output, expected, command)
}

/** Checks that a long-running command prints `expected`, and then sends it Ctrl-C. */
const begins = async (
  t: ExecutionContext,
  command: string,
  expected: RegExp,
  place: InstanceFolders = instance,
): Promise<void> => {
  const { shell, seen, ended } = shellWith(t, `exec ${command}`, place)
  await until(
    async () => seen,
    ({ output, hasEnded }) => hasEnded || expected.test(output),
  )
  t.regex(seen.output, expected, command)
  shell.kill('SIGINT')
  await ended
}

const createKmsKey = async (): Promise<string> =>
  (await callJson<{ KeyMetadata: { Arn: string } }>(instance.ready.endpoint, 'kms', 'CreateKey')).KeyMetadata.Arn

const ALWAYS = { from: '', to: '' }
const nowMicros = (): number => Date.now() * 1000

/** The test of each command, in execution order. The type requires a row for every command. */
const TRIALS: Readonly<Record<keyof typeof commands, (t: ExecutionContext) => Promise<void>>> = {
  UP: async (t) => {
    const home = await makeHome(t)
    await writeFile(home.file('hsmlab.yaml'), 'port: 0\nconsole-port: 0\n')
    await begins(t, commands.UP, /ready/, home)
  },
  PRINT_ADDRESS: (t) => ends(t, commands.PRINT_ADDRESS, /^http:/),
  STATUS: (t) => ends(t, commands.STATUS, /ACTIVE/),
  REPLAY: (t) => ends(t, commands.REPLAY, /user1/),
  CALLS: (t) => ends(t, `${commands.CALLS} --help`, /--follow lists every/),
  WHY: (t) => ends(t, commands.WHY, /refus/i),
  METRICS: (t) => ends(t, commands.METRICS, /^hsmlab_/m),
  SHOW_AUDIT: (t) => ends(t, commands.SHOW_AUDIT, /CN_CREATE_USER/),
  VERIFY_AUDIT: (t) => ends(t, commands.VERIFY_AUDIT, /hsm-/),
  RESPONSIBILITIES: (t) => ends(t, commands.RESPONSIBILITIES, /KMS/),
  LIST_USERS: (t) => ends(t, commands.LIST_USERS, /user1/),
  inCluster: async (t) => {
    const [cluster] = (await instance.status()).clusters
    for (const command of [commands.LIST_USERS, commands.LIST_QUORUM_VALUES, commands.listTokens()]) {
      await ends(t, commands.inCluster(command, cluster?.clusterId), /"error_code": 0/)
    }
  },
  listTokens: (t) => ends(t, commands.listTokens(), /"tokens"/),
  LIST_QUORUM_VALUES: (t) => ends(t, commands.LIST_QUORUM_VALUES, /"user": 1/),
  lookupEvents: (t) => ends(t, commands.lookupEvents(), /CreateCluster/),
  listKmsKeys: (t) => ends(t, commands.listKmsKeys(), /"Keys"/),
  listAlarms: (t) => ends(t, commands.listAlarms(), /"MetricAlarms"/),
  listKeyStores: (t) => ends(t, commands.listKeyStores(), /"CustomKeyStores"/),
  listBackups: (t) => ends(t, commands.listBackups(), /backup-/),
  listGrants: async (t) => ends(t, commands.listGrants(await createKmsKey()), /"Grants"/),
  replayAt: (t) => ends(t, commands.replayAt(nowMicros()), /user1/),
  auditKey: async (t) => {
    const label = "it's $HOME"
    const handle = await makeKey(t, instance, label)
    await ends(t, commands.auditKey(label, ALWAYS), new RegExp(handle))
    await ends(t, commands.auditKey(handle, { from: 'yesterday UTC+5:30', to: 'now' }), /user1/)
    await ends(t, commands.auditKey(await createKmsKey(), ALWAYS), /root/)
  },
  auditActions: async (t) => {
    await ends(t, commands.auditActions('', '', { from: '2h', to: 'now' }), /\.html/)
    await ends(t, commands.auditActions('admin', '', ALWAYS), /HSM user admin/)
    await ends(t, commands.auditActions('', '-dash', { from: '-2h', to: '' }), /was ever called "-dash"/, 1)
  },
  keyTaskCommand: async (t) => {
    const { clusterId = '' } = (await instance.status()).clusters[0] ?? {}
    const command = commands.keyTaskCommand({ task: 'generate', clusterId, label: "-it's $PATH" }, 'user1')
    await ends(t, `PASSWORD=password1\n${command}`, /"label": "-it's \$PATH"/)
    const list = commands.keyTaskCommand({ task: 'list', clusterId, name: "-it's $PATH" }, 'user1')
    await ends(t, `PASSWORD=password1\n${list}`, /"total_key_count": 1\b/)
  },
  prove: async (t) => {
    for (const name of [await makeKey(t, instance, 'proved'), await createKmsKey()]) {
      const { lines } = await instance.asked<KeyHistory>('audit', 'key', name)
      await ends(t, commands.prove(lines[0]?.reference ?? ''), /\S/)
    }
  },
  listFindings: async (t) => {
    for (const micros of [undefined, nowMicros()]) await ends(t, commands.listFindings(micros), /admin/, 4)
  },
  learn: async (t) => {
    const exercise = EXERCISES.find(({ name }) => name === 'lose-a-zone')
    await begins(t, exercise === undefined ? '' : commands.learn(exercise), /○/)
  },
  learnElsewhere: async (t) => {
    const [command = ''] = EXERCISES.map(commands.learnElsewhere)
    await ends(t, `${command} --json; hsmlab down --data sign-a-file-lab`, /"name": ?"sign-a-file"/)
  },
  prepareExercise: async (t) => {
    // For the other exercises, the command is the same as for `learn`.
    const shared = EXERCISES.filter(({ own }) => own === undefined)
    for (const command of new Set(shared.map((each) => commands.prepareExercise(each, instance.data)))) {
      await ends(t, `unset AWS_ENDPOINT_URL\n${command}\necho "$AWS_ENDPOINT_URL"`, /^http:/)
    }
  },
  // The steps of all exercises take minutes: test/learn/exercises.long.ts runs them.
  ofStep: async (t) => {
    const [step] = EXERCISES.find(({ name }) => name === 'read-the-audit')?.steps ?? []
    await ends(t, step === undefined ? '' : commands.ofStep(step, 'command', 'look'), /CN_CREATE_USER/)
  },
  scenarioCommand: (t) => begins(t, commands.scenarioCommand(), /kill-az/),
  fixCommand: async (t) => {
    await Promise.all([makeKey(t, instance, 'loose'), createKmsKey(), createKmsKey()])
    const { findings } = await instance.asked<FindingsReport>('audit', 'findings')
    const tried: Finding[] = []
    for (const finding of findings) {
      const { rule, subject, mend: fix } = finding
      // One fix may also resolve another finding of the same key.
      const isLikeOne = tried.some((other) => other.rule === rule || (subject.key && other.subject.key === subject.key))
      if (isLikeOne || fix.commands.length === 0) continue
      tried.push(finding)
      const command = `PASSWORD=password1 NEW_PASSWORD=password1\n${commands.fixCommand(fix)}`
      // This fix waits for a signature that only the admin's own key can produce.
      if (rule === 'admin-without-mfa') await ends(t, command, /No signed token file/, 1)
      else await ends(t, command, /^/)
    }
    t.true(tried.length > 4)
  },
  injectFault: async (t) => {
    const [hsm] = (await instance.status()).clusters[0]?.hsms ?? []
    if (hsm === undefined) return t.fail('there is no HSM')
    for (const [i, { fault }] of BREAKS.entries()) {
      await ends(t, commands.injectFault(fault(hsm), i % 2 === 0 ? 120 : 0), /hsm-|us-east-1/)
      await instance.hsmlab('chaos', 'heal')
    }
  },
  restoreBackup: async (t) => {
    const [cluster] = (await instance.asked<History>('replay')).clusters
    const backup = cluster?.backups.find(({ state }) => state === 'READY')
    if (backup === undefined) return t.fail('there is no backup')
    await ends(t, commands.restoreBackup(backup.backupId), /--key LABEL\n.*--replace/)
  },
  makeCluster: (t) => ends(t, `${commands.makeCluster(instance.data)}\necho "$cluster"`, /^cluster-/),
}

for (const [name, trial] of Object.entries(TRIALS)) {
  test.serial(`the console's command ${name} runs`, async (t) => {
    if (hasTools(t, 'aws', 'bash')) await trial(t)
  })
}

const SOURCES = 'packages/lab/console/src'
/** Matches a program name with an argument (but not prose about hsmlab), or a cast that bypasses the command type. */
const COMMAND =
  /(?<!alias\/)\bhsmlab (?!(?:does|said|keeps|started|was)\b)[a-z$-]|\b(?:cloudhsm-cli|aws|npx|npm|configure-\w+|pkcs11-tool) [a-z$-]|\$\{AWS\}|as CommandView/

test('no other source file of the console contains a command', (t) => {
  const files = readdirSync(join(root, SOURCES), { recursive: true, encoding: 'utf8' }).filter((name) =>
    /\.tsx?$/.test(name),
  )
  const having = files.filter((name) =>
    COMMAND.test(read(join(SOURCES, name)).replaceAll(/\/\*[^]*?\*\/|^\s*\/\/.*/gm, '')),
  )
  t.deepEqual(having, ['commands.ts'])
})
