import test from 'ava'
import { NODE } from '@hsmlab/ports/programs'
import { makeMachine } from '../support/ci/machine.ts'
import { gitlabJob, workflowJob } from '../support/ci/page-files.ts'
import { type Machine, runGitlabJob, runWorkflowJob } from '../support/ci/run-job.ts'
import { ownNetwork } from '../support/own-network.ts'
import { bin } from '../support/instance.ts'
import { run } from '../support/run.ts'
import { requireTool } from '../support/tools.ts'

test('CI jobs that install hsmlab as a package can create a key', async (t) => {
  const busybox = requireTool(t, 'busybox')
  const tool = requireTool(t, 'pkcs11-tool')
  const module = requireTool(t, 'libhsmlab_pkcs11.so')
  if (requireTool(t, 'root') === undefined) return
  if (busybox === undefined || tool === undefined || module === undefined) return
  const jobs = [
    (machine: Machine) => runWorkflowJob(workflowJob('package'), machine),
    (machine: Machine) => runGitlabJob(gitlabJob('npm ci'), machine),
  ]
  for (const job of jobs) {
    const machine = await makeMachine(t, await ownNetwork(t, busybox), {})
    t.teardown(() => run(NODE, [bin('hsmlab'), 'down'], { cwd: machine.folder }))
    const { status, text } = await job(machine)
    t.is(status, 0, text)
    t.regex(text, /Key generated/)
  }
})
