export { type Count, KEY_USES_LOG, type Loss, SESSION_KEYS, useFacts } from './events.ts'
export { usesMacKey } from './mac-key.ts'
