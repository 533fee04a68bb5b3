import test from 'ava'
import { SERVICE_ENDPOINTS } from '@hsmlab/instance'
import { checkMoments, checkRequestsAndPatches, guardedProject, MODES, OLD_PYTHON } from './pytest-guard.ts'

test.serial("no call of init's template leaves pytest, at any moment and with any environment", (t) =>
  checkMoments(t, OLD_PYTHON, MODES['one process']),
)

test.serial("pytest's guard tells requests apart, and a suite's patches do not break the plug-in", (t) =>
  checkRequestsAndPatches(t, OLD_PYTHON),
)

test.serial("pytest's guard knows each service of hsmlab", async (t) => {
  const project = await guardedProject(t, OLD_PYTHON)
  if (project === undefined) return
  const { text } = await project.python(
    '-c',
    'from pytest_hsmlab.endpoints import SERVICES; print(*SERVICES.values(), end="")',
  )
  const variables = text.split(' ').map((name) => `AWS_ENDPOINT_URL_${name}`)
  t.deepEqual(variables.toSorted(), Object.values(SERVICE_ENDPOINTS).toSorted())
})
