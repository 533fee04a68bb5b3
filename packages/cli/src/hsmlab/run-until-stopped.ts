import type { EmbeddedInstance } from '@hsmlab/instance'
import { EXIT, type ExitCode } from './outcome.ts'
import type { StopSignals } from './stop-signals.ts'

/** Waits for a signal or `hsmlab down`, then stops the instance. */
export const runUntilStopped = async (
  embedded: Pick<EmbeddedInstance, 'stop' | 'stopRequested'>,
  signals: StopSignals,
  log: (text: string) => void,
): Promise<ExitCode> => {
  await Promise.race([signals.first, embedded.stopRequested])
  signals.stop()
  log('Stopping …\n')
  await embedded.stop()
  log('Stopped.\n')
  return EXIT.done
}
