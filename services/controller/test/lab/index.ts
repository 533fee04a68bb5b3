export { controllerLab, type LabOptions } from './controller-lab.ts'
export type { ScriptedHsm } from './scripted-hsm-node.ts'
