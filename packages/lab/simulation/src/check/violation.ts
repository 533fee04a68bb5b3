/** A broken promise (P1 to P7, P10, or `liveness`), and how it was broken. */
export type Violation = Readonly<{
  promise: 'P1' | 'P2' | 'P3' | 'P4' | 'P5' | 'P6' | 'P7' | 'P10' | 'liveness'
  what: string
}>
