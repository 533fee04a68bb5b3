export { effectsText, faultEndText, operatorEventText, secondsText } from './event-text.ts'
export { type OperatorEvent, operatorFacts } from './events.ts'
export { operatorMacKey } from './open-operator-log.ts'
export { journalFold, keyOf, type JournalState } from './state.ts'
