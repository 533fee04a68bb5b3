import type { KmsGrant } from './state.ts'

export type Constraints = Pick<KmsGrant, 'contextEquals' | 'contextSubset'>

/** Terraform sends both kinds of constraint, and the one that it does not mean is empty. */
export const meantConstraints = ({
  contextEquals,
  contextSubset,
}: Partial<Record<keyof Constraints, Constraints['contextEquals']>>): Constraints => {
  const hasBoth = contextEquals !== undefined && contextSubset !== undefined
  const isMeant = (context: object): boolean => !hasBoth || Object.keys(context).length > 0
  return {
    ...(contextEquals && isMeant(contextEquals) && { contextEquals }),
    ...(contextSubset && isMeant(contextSubset) && { contextSubset }),
  }
}
