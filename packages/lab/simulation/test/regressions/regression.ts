import type { Mutant } from '../mutants/mutant.ts'
import type { Script, Settings } from './scripted-cluster.ts'

/** A failure that the simulation once found: a script that reaches its situation, and the planted bug that brings the failure back. */
export type Regression = Readonly<{
  title: string
  settings?: Settings
  script: Script
  bug: Mutant
  /** The error of the script when the bug is planted. */
  symptom: RegExp
}>
