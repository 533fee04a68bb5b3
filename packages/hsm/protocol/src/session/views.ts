import * as t from 'io-ts'
import { struct } from '@hsmlab/base'
import { HsmIdCodec, KeyHandleCodec, UsernameCodec } from '@hsmlab/domain'
import { type HsmRole, isLocked, KeyQuorum, ObjectAttributes, type UserRecord } from '@hsmlab/domain/hsm'

export const Role = t.keyof({ admin: null, 'crypto-user': null })
export type Role = t.TypeOf<typeof Role>

/** A user's role as CloudHSM CLI prints it. */
export const UserRole = t.keyof({
  'unactivated-admin': null,
  admin: null,
  'crypto-user': null,
  'internal(APPLIANCE_USER)': null,
})
export type UserRole = t.TypeOf<typeof UserRole>

/** The time of a change that a client makes on all HSMs, in microseconds of Unix time. */
export const WithChangedAt = t.exact(t.partial({ changedAt: t.number }))

/**
 * `mfa`: each login also needs a signature. `quorum`: the user has a key to approve requests of others. `isLoggedIn`: in a
 * session on this HSM.
 */
export const UserView = t.intersection([
  t.strict({
    username: t.string,
    role: UserRole,
    locked: t.boolean,
    mfa: t.boolean,
    quorum: t.boolean,
  }),
  t.exact(t.partial({ isLoggedIn: t.boolean })),
  WithChangedAt,
])
export type UserView = t.TypeOf<typeof UserView>

const ROLES: Readonly<Record<HsmRole, UserRole>> = {
  PRECO: 'unactivated-admin',
  admin: 'admin',
  'crypto-user': 'crypto-user',
  'appliance-user': 'internal(APPLIANCE_USER)',
}

/** A user of one HSM, as others may see it. */
export const userView = (user: UserRecord): UserView => ({
  username: user.username,
  role: ROLES[user.role],
  locked: isLocked(user),
  mfa: user.signer?.mfa === true,
  quorum: user.signer !== undefined,
  ...(user.changedAt !== undefined && { changedAt: user.changedAt }),
})

/** A key or certificate as its users see it: everything but the sealed bytes. */
export const KeyView = struct(
  {
    handle: KeyHandleCodec,
    generation: t.number,
    owner: UsernameCodec,
    sharedWith: t.readonlyArray(UsernameCodec),
    attributes: ObjectAttributes,
  },
  { quorum: KeyQuorum },
)
export type KeyView = t.TypeOf<typeof KeyView>

export const HsmInfo = t.strict({
  hsmId: HsmIdCodec,
  vendor: t.string,
  model: t.string,
  serialNumber: t.string,
  hardwareVersionMajor: t.string,
  hardwareVersionMinor: t.string,
  firmwareVersionMajor: t.string,
  firmwareVersionMinor: t.string,
  firmwareBuildNumber: t.string,
  firmwareId: t.string,
  fipsState: t.string,
})
export type HsmInfo = t.TypeOf<typeof HsmInfo>

/** The model that an hsm2m.medium reports. */
const HSM2M_MODEL = 'LS2'

export const areHsm2m = (hsms: ReadonlyArray<HsmInfo>): boolean => hsms.every(({ model }) => model === HSM2M_MODEL)
