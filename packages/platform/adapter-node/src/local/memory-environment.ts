/**
 * Environment variables for a process that holds logs. glibc retains up to 64 MiB of freed memory, and more after large allocations during
 * startup. With a fixed threshold, it returns that memory to the system (mallopt(3), M_TRIM_THRESHOLD).
 */
export const MEMORY_ENVIRONMENT = { MALLOC_TRIM_THRESHOLD_: '131072' } as const

/**
 * A higher threshold for the services over NATS. They all compile the same code, and a low threshold slows their compilers with page
 * faults.
 */
export const SERVICE_MEMORY_ENVIRONMENT = { MALLOC_TRIM_THRESHOLD_: '8388608' } as const
