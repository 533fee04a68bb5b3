/** Exercises whose steps are completed automatically. This package is pure: the console and `hsmlab learn` supply the logs. */
export { type Action, hsmAction, type ActionDetail } from './action.ts'
export { AS_ADMIN, AWS, createCluster, enterInstance, isOwnInstance, preparation } from './exercises/commands.ts'
export { exerciseProblem, onNewInstance } from './exercise-problem.ts'
export { EXERCISES } from './exercises/index.ts'
export { actionReader, inOrder } from './gather.ts'
export { type Exercise, type Progress, progressOf, type Step, type StepDone } from './progress.ts'
export { type Cell, type Figures, responsibilities, type Responsibility, SERVICES } from './responsibilities.ts'
