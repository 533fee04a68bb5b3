/** A file of its own, so that only the commands that read logs load this code. */
export { outputProblem, readableCopy } from '@hsmlab/instance'
