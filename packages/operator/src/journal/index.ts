export { operatorEventText } from './event-text.ts'
export { type OperatorEvent, operatorFacts } from './events.ts'
export { operatorMacKey } from './open-operator-log.ts'
export { journalFold, type JournalState } from './state.ts'
