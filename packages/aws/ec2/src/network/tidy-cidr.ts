import { canonicalCidr } from '@hsmlab/domain/cluster'

/** EC2 clears the host bits of a range ("CreateVpc", "CreateRoute"). An invalid range is returned unchanged, and refused later. */
export const tidyCidr = (text: string): string => canonicalCidr(text) ?? text
