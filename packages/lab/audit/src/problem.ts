import type { Problem } from '@hsmlab/operator-api'

/** Whether a log is unreadable because it is damaged. Other problems, such as a full disk or a starting service, may be temporary. */
export const isDamage = ({ code }: Problem): boolean =>
  /Damaged$|^Log(RolledBack|Missing|Foreign)$|^StoreMissing$/.test(code)

/** Whether a service or the operator is unreachable. */
export const isAway = ({ code }: Problem): boolean => /^(?:ServiceAway|ConnectionClosed|ConnectionLost)$/.test(code)

/** Whether the owner of a log has stopped or cannot write, so that it has no live state. Its log may be intact. */
export const hasStopped = ({ code }: Problem): boolean => /^(?:SwitchedOff|LogUnavailable)$/.test(code)
