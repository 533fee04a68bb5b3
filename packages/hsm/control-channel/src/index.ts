export { type ControlClient, controlClient, type ControlFailure } from './control-client.ts'
export { type ControlHandlers, type ControlServer, serveControl } from './control-server.ts'
export { callClient, SILENCE_MILLIS_MAX } from './call-client.ts'
export { serveCalls } from './call-server.ts'
