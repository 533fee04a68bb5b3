import type { BeginContext } from '../operations/begin.ts'
import type { Session } from '../session/session.ts'
import type { Connection } from './state.ts'

export const beginContext = ({ shared }: Connection, { token }: Session): BeginContext => ({
  settings: token.settings,
  engine: shared.engine,
  logger: shared.logger,
  mode: shared.facts.mode(token.client),
})
