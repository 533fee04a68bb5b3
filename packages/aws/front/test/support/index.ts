export { outcomeOf, titleWithChecks } from './aws-suite.ts'
export { hintedCall, performHint } from './hints.ts'
export { type ClientOptions, memoryEndpoint } from './memory-endpoint.ts'
export {
  ACCOUNT,
  allow,
  credentialsOf,
  deny,
  PARTNER,
  IAM_FILE,
  policy,
  roleArn,
  type Statement,
  to,
  userArn,
  type UserName,
  verdict,
} from './test-accounts.ts'
