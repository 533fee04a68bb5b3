import type { KmsGrant } from './state.ts'

export type Constraints = Pick<KmsGrant, 'contextEquals' | 'contextSubset'>

/** Terraform always sends both kinds of constraint, and leaves the unused kind empty. */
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
