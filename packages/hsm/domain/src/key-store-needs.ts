/** How KMS uses the cluster of a key store: one HSM is enough to use a key, but HSMs in `zones` Availability Zones must store a new one. */
export const KEY_STORE_NEEDS = { keyAvailabilityCheck: false, zones: 2 } as const
