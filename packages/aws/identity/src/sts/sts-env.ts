import type { Access, Sessions } from '@hsmlab/aws-front'
import type { HasClock, HasLogger } from '@hsmlab/ports'

export type StsEnv = HasClock & HasLogger & Readonly<{ access: Access; sessions: Sessions }>
