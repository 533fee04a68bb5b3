import { system } from '../system/index.ts'

/** A message that `what` is unavailable on this system, with a workaround. `undefined` on Linux. */
export const needsLinux = (what: string): string | undefined =>
  system.wayToLinux &&
  `${what} needs Linux, and this is ${system.name}. ${system.wayToLinux}: docs/operate/systems.md#what-needs-linux`
