import { mkdir, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { makeMachine, temporaryFolder } from '../support/ci/machine.ts'
import { gitlabJob, pageFiles, workflowJob } from '../support/ci/page-files.ts'
import { runGitlabJob, runWorkflowJob } from '../support/ci/run-job.ts'
import { type Docker, startDockerd } from '../support/compose/dockerd.ts'
import { HSMLAB_IMAGE, importFolder, makeHsmlabImage } from '../support/compose/images.ts'
import type { Enter } from '../support/own-network.ts'
import { until } from '../support/until.ts'
import { run } from '../support/run.ts'
import { requireTool, toolOf } from '../support/tools.ts'

/** Runs the jobs of docs/testing/ci.md that need containers, unchanged. */

/** A `docker` wrapper that implements `docker compose` with the installed docker-compose. */
const DOCKER = (path: string): string =>
  `[ "$1" != compose ] || { shift; exec docker-compose "$@"; }\nexec '${path}' "$@"`

const variablesOf = (variables: Readonly<Record<string, string>> = {}): ReadonlyArray<string> =>
  Object.entries(variables).flatMap(([name, value]) => ['--env', `${name}=${value}`])

/** Runs a job as GitHub does for a job container with a service: both share a network, and steps run by `docker exec`. */
const runBesideService = async (t: ExecutionContext, dockerd: Docker, enter: Enter): Promise<void> => {
  const { docker, env } = dockerd
  const job = workflowJob('service')
  await docker('network', 'create', 'job')
  const volume = ['--network', 'job', '--volume', 'hsmlab:/hsmlab']
  const [gitlabService] = gitlabJob('alias: hsmlab').services ?? []
  await docker(
    'run',
    '--detach',
    '--name',
    'service',
    '--network-alias',
    'hsmlab',
    ...variablesOf(gitlabService?.variables),
    ...volume,
    'registry.example.com/hsmlab',
  )
  await until(
    () => docker('inspect', '--format', '{{.State.Health.Status}}', 'service'),
    ({ text }) => text.trim() === 'healthy',
  )
  const suite = ['--user', '12345', 'registry.example.com/my-suite', 'sleep', 'infinity']
  await docker('run', '--detach', '--name', 'job', ...variablesOf(job.env), ...volume, ...suite)
  for (const { run: script } of job.steps) {
    if (script === undefined) continue
    const { status, text } = await run(toolOf(t, 'docker'), ['exec', 'job', 'sh', '-ec', script], { env })
    t.is(status, 0, text)
    t.regex(text, /Key generated/)
  }
  await besideGitlabService(t, dockerd, enter)
  await docker('rm', '--force', '--volumes', 'job', 'service')
}

/** GitLab passes the addresses of services to a job in `/etc/hosts`. The job's image has hsmlab's client. */
const besideGitlabService = async (t: ExecutionContext, { docker }: Docker, enter: Enter): Promise<void> => {
  const aws = requireTool(t, 'aws')
  if (aws === undefined) return
  const format = '{{range .NetworkSettings.Networks}}{{.IPAddress}}{{end}}'
  const address = (await docker('inspect', '--format', format, 'service')).text.trim()
  const folder = await temporaryFolder(t)
  const withHosts: Enter = (command, args) => {
    const bind = 'mount --bind "$1/hosts" /etc/hosts && mount --bind "$1/opt" /opt && shift && exec "$@"'
    return enter(toolOf(t, 'unshare'), [
      '--mount',
      '--propagation',
      'private',
      'sh',
      '-c',
      bind,
      'sh',
      folder,
      command,
      ...args,
    ])
  }
  const machine = await makeMachine(t, withHosts, {}, { aws: `exec '${aws}' "$@"` })
  await writeFile(join(folder, 'hosts'), `127.0.0.1 localhost\n${address} hsmlab\n`)
  await mkdir(join(folder, 'opt'))
  await docker('cp', 'service:/opt/cloudhsm', join(folder, 'opt'))
  const { status, text } = await runGitlabJob(gitlabJob('alias: hsmlab'), machine)
  t.is(status, 0, text)
  t.regex(text, /Key generated/)
}

test('CI jobs reach hsmlab when it runs as a container, as a service or under Compose', async (t) => {
  const busybox = requireTool(t, 'busybox')
  const trixie = requireTool(t, 'trixie')
  const tool = requireTool(t, 'pkcs11-tool')
  if (requireTool(t, 'docker-compose') === undefined) return
  if (busybox === undefined || trixie === undefined || tool === undefined) return
  const docker = await startDockerd(t)
  if (docker === undefined) return
  const { enter } = docker
  await makeHsmlabImage(docker, busybox)
  await docker.docker('tag', HSMLAB_IMAGE, 'registry.example.com/hsmlab')
  await importFolder(docker, trixie, 'registry.example.com/my-suite')
  const { DOCKER_HOST } = docker.env
  const machine = await makeMachine(t, enter, { DOCKER_HOST }, { docker: DOCKER(toolOf(t, 'docker')) })

  const started = await runWorkflowJob(workflowJob('container'), machine)
  t.is(started.status, 0, started.text)
  t.regex(started.text, /Key generated/)
  await docker.docker('rm', '--force', '--volumes', 'hsmlab')

  await runBesideService(t, docker, enter)

  const compose = pageFiles().find(({ path }) => path === 'compose.yaml')
  await mkdir(machine.folder, { recursive: true })
  await writeFile(join(machine.folder, 'compose.yaml'), compose?.text ?? '')
  for (const result of [
    await runWorkflowJob(workflowJob('compose'), machine),
    await runGitlabJob(gitlabJob('dind'), machine),
  ]) {
    t.is(result.status, 0, result.text)
    t.regex(result.text, /Key generated/)
  }
  await run(...enter(toolOf(t, 'docker-compose'), ['down', '--volumes', '--timeout', '1']), {
    cwd: machine.folder,
    env: docker.env,
  })
})
