import { POSIX_ONLY_BUILD } from './contract/build.ts'
import { moduleContract } from './contract/index.ts'

/** No macOS machine is available, so the macOS code paths are tested on Linux, except calls to Apple-only APIs. */

moduleContract(POSIX_ONLY_BUILD)
