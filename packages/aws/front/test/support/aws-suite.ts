/**
 * Helpers for the tests named `aws-suite`. Their expected values come from the AWS Emulator Evaluation Suite
 * (github.com/aws/aws-emulator-evaluation-suite, CC0-1.0), whose checks AWS verified on real accounts.
 */

/** A test's title, followed by the suite's checks that the test restates. `checks` are separated by white space. */
export const titleWithChecks = (title: string, checks: string): string => `${title} [${checks.split(/\s+/).join(' ')}]`

/** Resolves to `Code: message` of an SDK call's error, to `Code` if the message is empty, or to `accepted`. */
export const outcomeOf = (call: Promise<unknown>): Promise<string> =>
  call.then(
    () => 'accepted',
    // The SDK replaces an empty message.
    ({ name, message }: Error) => (['', 'UnknownError'].includes(message) ? name : `${name}: ${message}`),
  )
