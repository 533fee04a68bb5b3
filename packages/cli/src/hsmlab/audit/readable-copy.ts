/** A file of its own, so that only the commands that read logs load this code. */
export { isReplaceable, readableCopy } from '@hsmlab/instance'
