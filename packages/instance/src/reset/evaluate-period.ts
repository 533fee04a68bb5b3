/** A separate module, so that an instance loads the rules of `hsmlab audit findings` only for its first reset. */
export { addInstance, addPeriod, evaluateNow } from '@hsmlab/audit'
