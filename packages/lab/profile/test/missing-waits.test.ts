import test from 'ava'
import { callCounter } from '../src/counting/call-counter.ts'
import { withMissingWaits } from '../src/index.ts'

/** A capital letter begins an AWS call, and `!` marks a call that fails. */
const lenienciesOf = (script: string): string => {
  let now = 0
  const clock = { wallMicros: () => (now += 1000) }
  const [aws, cli] = [callCounter(clock), callCounter(clock)]
  for (const step of script.split(' ')) {
    const error = step.endsWith('!') ? { code: 'Refused', message: '' } : undefined
    const name = step.replace('!', '')
    if (step === 'sleep') now += 400_000_000
    else if (step === 'reset') aws.reset()
    else if (/^[A-Z]/.test(step)) aws.begin(`cloudhsm:${name}`, false, {})(error)
    else cli.begin(`cloudhsm-cli:${name}`, false, {})(error)
  }
  return withMissingWaits([aws.finish(), cli.finish()])
    .flatMap(({ leniencies }) => leniencies.map(({ name }) => name))
    .join()
}

test('a profile reports exactly the scripts that do not wait for an activation or a new HSM', (t) => {
  const wait = 'DescribeClusters DescribeClusters DescribeClusters'
  for (const [script, expected] of [
    [`${wait} activate createUser CreateHsm ${wait}`, 'early-hsm'],
    [`CreateHsm changePassword ${wait}`, 'change-during-join'],
    [`${wait} activate ${wait} CreateHsm ${wait} createUser ${wait}`, ''],
    ['activate sleep CreateHsm sleep createUser', ''],
    ['activate CreateHsm! createUser', ''],
    ['CreateHsm generateKey reset createUser', ''],
  ] as const)
    t.is(lenienciesOf(script), expected, script)
})

test('a profile does not count the calls of cloudhsm-cli', (t) => {
  const counter = callCounter({ wallMicros: () => 0 })
  counter.begin('cloudhsm-cli:createUser', false, {})(undefined)
  t.deepEqual(counter.finish().calls, [])
})
