import { canonicalCidr } from '@hsmlab/domain/cluster'

/** EC2 clears the host bits of a range ("CreateVpc", "CreateRoute"). Any other text stays, for the rule that refuses it. */
export const tidyCidr = (text: string): string => canonicalCidr(text) ?? text
