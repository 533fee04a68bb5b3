import { THIS_BUILD } from './contract/build.ts'
import { moduleContract } from './contract/index.ts'

moduleContract(THIS_BUILD)
