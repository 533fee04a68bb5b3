import test from 'ava'
import { misspeltError } from '../src/faults/misspelt-error.ts'

test('a near miss of an AWS error gets a suggestion, and other codes get none', (t) => {
  const warningFor = (error: string) => misspeltError({ error }, ['DisabledException'])
  for (const error of ['ThrotlingException', 'throttlingexception', 'ThrottlingExecption'])
    t.regex(warningFor(error) ?? '', /did you mean ThrottlingException\?/)
  for (const error of ['DisabledException', 'Throttling', 'ThrottledException', 'KMS.DisabledException', 'MyOwnError'])
    t.is(warningFor(error), undefined)
})
