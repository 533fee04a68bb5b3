export { signedServiceIds } from './absent/find-service.ts'
export {
  type Access,
  type Ask,
  type Caller,
  type AccessDenial,
  ownValuesOf,
  type SignatureFacts,
} from './access/access.ts'
export { accountOfKeyId, base32, keyIdOf, numberOf } from './access/access-key-id.ts'
export { type Identity, identityArn } from './access/identity.ts'
export { serviceCaller } from './access/service-caller.ts'
export { serviceRoleCaller } from './access/service-role-caller.ts'
export { openAccess, openAccessFor } from './access/open-access.ts'
export { type Credentials, openSessions, type SessionFacts, type Sessions } from './access/sessions.ts'
export { shortSessions } from './access/short-sessions.ts'
export { userIdOf } from './access/user-id.ts'
export {
  type AwsError,
  awsError,
  causedBy,
  explained,
  failedByRule,
  type Refusal,
  refuse,
  refuseBecause,
  withRule,
} from './aws-error.ts'
export { guardBrowsers } from './browsers/guard-browsers.ts'
export { type CallService, serviceCalls } from './call-service.ts'
export { type Arrival, type Edge, type AuthenticatedRequest, RefusedBody, type Trailers } from './edge.ts'
export { awsFront, type FrontEnv } from './front.ts'
export { principalValues, requestValues } from './iam/global-values.ts'
export { iamAccess } from './iam/iam-access.ts'
export { type Directory, identityOf, roleArnOf } from './iam/directory.ts'
export { type Iam, type Principal, readIamFile } from './iam/iam-file.ts'
export { type InternalAccessKey, withOwnKey } from './iam/own-key.ts'
export { warnOfKeys } from './iam/warn-of-keys.ts'
export { type RateLimit, strictRateLimit, withRates } from './rate-limit.ts'
export { errorOfException } from './last-catch.ts'
export {
  actionsIn,
  errorsIn,
  type Member,
  membersOf,
  type Micros,
  type OperationModel,
  type ServiceModel,
  type Shape,
  shapeOf,
} from './service-model.ts'
export type { OperationMatch, Input } from './protocols/protocol.ts'
export type { CallStart, BegunCall, CallRecord } from './record.ts'
export { BODY_SIZE_MAX, UNSIGNED_PAYLOAD } from './receive.ts'
export { requestId } from './request-id.ts'
export { readXml } from './codec/read-xml.ts'
export { fitsXml } from './codec/xml-text.ts'
export { longDate } from './codec/long-date.ts'
export { readTimestamp, writeTimestamp } from './codec/timestamps.ts'
export type { EndedCall, ServiceEvent, TrailObject, TrailResource, TrailRules, TrailView } from './trail-rules.ts'
export { type Call, isRefusal, type Operation, type Outcome, type Service, service, type Table } from './service.ts'
export type { UnsupportedMembers } from './unsupported.ts'
export { type HiddenChange, readingView, type StaleChanges } from './stale.ts'
export { withCauses } from './with-causes.ts'
export { fitsPattern } from './browsers/origin-pattern.ts'
export { isHeaderValue } from './protocols/http-binding.ts'
export { readAuthorization } from './access/read-authorization.ts'
export { type Parameters, readQuery } from './codec/query-string.ts'
export { anonymousCaller } from './access/anonymous.ts'
export { hostIdOf } from './protocols/rest.ts'
export type { AnsweredCall } from './report-answer.ts'
export { refuseUser } from './access/refuse-user.ts'
