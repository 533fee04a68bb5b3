// @ts-check
import { stopTagged } from './tagged-processes.mjs'

/** Usage: reaper.mjs TAG. Stops the processes of a run when standard input closes, which also happens after kill -9 of the runner. */

process.stdin.resume().once('close', () => void stopTagged(String(process.argv[2])))
