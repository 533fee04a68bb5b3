/**
 * Variables for a process that holds logs. glibc keeps up to 64 MiB of freed memory for later, and more the larger the pieces
 * were that a start needed. With a fixed limit it gives them back (mallopt(3), M_TRIM_THRESHOLD).
 */
export const MEMORY_ENVIRONMENT = { MALLOC_TRIM_THRESHOLD_: '131072' } as const

/** The same for the services over NATS. Each compiles the same code, and a low limit makes all their compilers wait for pages. */
export const SERVICE_MEMORY_ENVIRONMENT = { MALLOC_TRIM_THRESHOLD_: '8388608' } as const
