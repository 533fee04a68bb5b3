import { system } from '../system/index.ts'

/** Why `what` cannot be had on this system, and a way that works. `undefined` on Linux. */
export const needsLinux = (what: string): string | undefined =>
  system.wayToLinux &&
  `${what} needs Linux, and this is ${system.name}. ${system.wayToLinux}: docs/systems.md#what-needs-linux`
