import * as E from 'fp-ts/lib/Either.js'
import { type Caller, type Outcome, type Refusal, refuse } from '@hsmlab/aws-front'
import { arnOf, parseAccountArn } from '@hsmlab/policy'
import type { Trail, TrailState } from './state.ts'

export const isTrailArn = (text: string): boolean => {
  const arn = parseAccountArn(text)
  return arn?.service === 'cloudtrail' && arn.region !== '' && /^trail\/[^/]+$/.test(arn.resource)
}

export const trailArn = ({ accountRegion }: Caller, nameOrArn: string): string =>
  nameOrArn.startsWith('arn:') ? nameOrArn : arnOf('cloudtrail', accountRegion, `trail/${nameOrArn}`)

const invalidName = (message: string) => refuse('InvalidTrailNameException', message)

/** "Naming requirements for CloudTrail resources". */
export const checkName = (name: string): Outcome<void> => {
  if (name.length < 3) {
    return invalidName(
      `Trail name too short. Minimum allowed length: 3 characters. Specified name length: ${name.length} characters.`,
    )
  }
  if (name.length > 128) return invalidName('Trail name too long. Maximum allowed length: 128 characters.')
  if (!/^[A-Za-z0-9]/.test(name)) return invalidName('Trail name must start with a letter or number.')
  if (!/[A-Za-z0-9]$/.test(name)) return invalidName('Trail name must end with a letter or number.')
  if (!/^[A-Za-z0-9._-]+$/.test(name)) {
    return invalidName(
      'Trail name can only contain uppercase letters, lowercase letters, numbers, periods (.), hyphens (-), and underscores (_).',
    )
  }
  if (/[._-]{2}/.test(name))
    return invalidName('Trail name or ARN cannot have adjacent periods (.), hyphens (-), or underscores (_).')
  if (/^\d+\.\d+\.\d+\.\d+$/.test(name)) return invalidName('Trail name cannot be in IP address format.')
  return E.right(undefined)
}

export const invalidArn = (text: string): Refusal =>
  refuse('CloudTrailARNInvalidException', `The ARN ${text.slice(0, 256)} is invalid.`)

/** Operations differ in the error code for a missing trail, and in how they name it. Default: by its ARN. */
type NotFoundOptions = Readonly<{ code?: string; shown?: string }>

/** A trail of the caller's account, by its name in this Region or by its ARN in any. */
export const findTrail = (
  { trails }: TrailState,
  caller: Caller,
  nameOrArn: string,
  { code = 'TrailNotFoundException', shown }: NotFoundOptions = {},
): Outcome<Trail> => {
  if (nameOrArn.startsWith('arn:') && !isTrailArn(nameOrArn)) return invalidArn(nameOrArn)
  if (!nameOrArn.startsWith('arn:')) {
    const name = checkName(nameOrArn)
    if (E.isLeft(name)) return name
  }
  const arn = trailArn(caller, nameOrArn)
  const trail = trails.get(arn)
  const { account } = caller.accountRegion
  return trail === undefined || trail.account !== account
    ? refuse(code, `Unknown trail: ${shown ?? arn} for the user: ${account}`)
    : E.right(trail)
}

/** Like `findTrail`, but for changes, which only the trail's home Region accepts. */
export const findOwnTrail = (
  state: TrailState,
  caller: Caller,
  nameOrArn: string,
  missing?: NotFoundOptions,
): Outcome<Trail> => {
  const found = findTrail(state, caller, nameOrArn, missing)
  if (E.isLeft(found) || found.right.region === caller.accountRegion.region) return found
  const { arn, region } = found.right
  return refuse('InvalidHomeRegionException', `The home Region of the trail ${arn} is ${region}. Change it there.`)
}
