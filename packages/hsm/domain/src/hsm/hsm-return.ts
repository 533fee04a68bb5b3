/** HSM return codes, as audit logs print them ("Interpreting AWS CloudHSM audit logs"). */
export const HSM_RETURN = { userUnknown: 157, loginFailure: 163, busy: 187 } as const

/** Says in words why an HSM has refused a login. */
export const loginRefusalText = (hsmReturn: number, isLocked: boolean): string => {
  if (hsmReturn === HSM_RETURN.userUnknown) return 'The HSM has no user of this name and role.'
  if (hsmReturn !== HSM_RETURN.loginFailure) return `HSM error ${hsmReturn}`
  return isLocked ? 'The user is locked out.' : 'The password or the second factor was wrong.'
}
