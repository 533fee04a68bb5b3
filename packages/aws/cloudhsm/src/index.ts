export { MODEL as CLOUDHSM_MODEL } from './model.ts'
export { cloudhsm } from './service.ts'
export type { Operations as CloudHsmOperations } from './model.ts'
