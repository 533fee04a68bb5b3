export { openTracer } from './open-tracer.ts'
export { tracedLogger } from './traced-logger.ts'
