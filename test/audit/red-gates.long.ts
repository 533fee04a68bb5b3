import { join } from 'node:path'
import test from 'ava'
import { faultNames } from '@hsmlab/operator-api'
import { homeWith } from '../own-program/incidents.ts'
import { root } from '../support/repository.ts'
import { hasTools } from '../support/tools.ts'
import { FAULT_PLANS, type FaultPlan } from './under-faults/fault-plans.ts'

const SCRIPT = join(root, 'test/audit/under-faults/red-gates.sh')
const PLACEHOLDERS = { hsm: 'HSM', zone: 'ZONE' } as Parameters<FaultPlan['values']>[0]

for (const name of faultNames) {
  test.serial(`${name} turns neither the findings gate nor a limit of the profile green`, async (t) => {
    if (!hasTools(t, 'curl', 'pkcs11-tool', 'libhsmlab_pkcs11.so')) return
    const { values, replaces } = FAULT_PLANS[name]
    const fault = JSON.stringify({ fault: name, ...values(PLACEHOLDERS) })
    const { hsmlab } = await homeWith(t, 'signers')
    const { status, stdout, text } = await hsmlab(
      'run',
      '--max',
      'C_GenerateRandom=0',
      '--',
      'sh',
      SCRIPT,
      fault,
      replaces ? 'wait' : '',
    )
    t.regex(stdout.toString(), /^gate 4\ngate [14]\ngate [14]\n/, text)
    t.true(status === 122 || status === 123, text)
  })
}
