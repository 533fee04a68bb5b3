import test from 'ava'
import { type Runner, RUNNERS } from './guard/beside-aws.ts'
import { CHANGES, controlCase, guardedCase, SHELLS } from './guard/template-cases.ts'

for (const runner of Object.keys(RUNNERS) as Runner[]) {
  for (const shell of Object.keys(SHELLS) as Array<keyof typeof SHELLS>) {
    test.serial(...controlCase(runner, shell))
    for (const change of CHANGES) test.serial(...guardedCase(runner, change, shell))
  }
}
