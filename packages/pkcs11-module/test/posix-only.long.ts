import { POSIX_ONLY_BUILD } from './contract/build.ts'
import { moduleContract } from './contract/index.ts'

/** Nothing here runs macOS. So Linux runs the branches that macOS takes, but for those with Apple's own names. */

moduleContract(POSIX_ONLY_BUILD)
