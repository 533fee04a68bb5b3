import * as E from 'fp-ts/lib/Either.js'
import { type AwsError, type Outcome, refuse } from '@hsmlab/aws-front'
import { canonicalIdOf } from '../buckets/owner-id.ts'
import type { AccessControlPolicy, Grant, OwnershipControls } from '../model.ts'
import type { S3 } from '../s3.ts'
import type { Bucket } from '../state/state.ts'

/** Since April 2023 new buckets have no ACLs ("Controlling ownership of objects and disabling ACLs"). */
const USUAL: OwnershipControls = { Rules: [{ ObjectOwnership: 'BucketOwnerEnforced' }] }

/** Returns `null` if the ownership controls were deleted. */
export const ownershipOf = ({ settings }: Bucket): OwnershipControls | null =>
  settings.ownershipControls === undefined ? USUAL : (settings.ownershipControls as OwnershipControls | null)

const hasAcls = (bucket: Bucket): boolean => ownershipOf(bucket)?.Rules[0]?.ObjectOwnership !== 'BucketOwnerEnforced'

/** The owner has full control. Other principals get access only through policies. */
export const ownersAcl = (account: string): Required<AccessControlPolicy> => {
  const ID = canonicalIdOf(account)
  const grant: Grant = { Grantee: { ID, Type: 'CanonicalUser' }, Permission: 'FULL_CONTROL' }
  return { Owner: { ID }, Grants: [grant] }
}

/** The ACL members of a request. */
export type AclRequest = Readonly<{
  ACL?: string | undefined
  AccessControlPolicy?: AccessControlPolicy | undefined
  GrantFullControl?: string | undefined
  GrantRead?: string | undefined
  GrantReadACP?: string | undefined
  GrantWrite?: string | undefined
  GrantWriteACP?: string | undefined
}>

export const OWNERS_ACL = 'bucket-owner-full-control'

export const hasGrants = (request: AclRequest): boolean =>
  (request.GrantFullControl ??
    request.GrantRead ??
    request.GrantReadACP ??
    request.GrantWrite ??
    request.GrantWriteACP) !== undefined

const isOwners = ({ owner }: Bucket, { Grants = [] }: AccessControlPolicy): boolean =>
  Grants.length > 0 &&
  Grants.every(({ Grantee, Permission }) => Grantee?.ID === canonicalIdOf(owner) && Permission === 'FULL_CONTROL')

/** Accepts only ACLs that grant access to the owner and nobody else. */
export const checkedAcl = (bucket: Bucket, request: AclRequest): Outcome<undefined> => {
  const { ACL: canned, AccessControlPolicy: given } = request
  const isForOwner = canned === OWNERS_ACL || (canned === undefined && (given === undefined || isOwners(bucket, given)))
  if (!hasGrants(request) && (isForOwner || (canned === 'private' && hasAcls(bucket)))) return E.right(undefined)
  return hasAcls(bucket)
    ? refuse('NotImplemented', 'hsmlab has no ACLs but private: let others in by a bucket policy.', 501)
    : refuse('AccessControlListNotSupported', 'The bucket does not allow ACLs')
}

/** The error for a new object whose requested ACL is not allowed. */
export const aclProblem = (
  { log }: Pick<S3, 'log'>,
  request: AclRequest & Readonly<{ Bucket?: string; Key?: string }>,
) => {
  const bucket = request.Key === undefined ? undefined : log.state().buckets.get(request.Bucket ?? '')
  const checked = bucket === undefined ? E.right(undefined) : checkedAcl(bucket, request)
  return E.isLeft(checked) ? (checked.left satisfies AwsError) : undefined
}
