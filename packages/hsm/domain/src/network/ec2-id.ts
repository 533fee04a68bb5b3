const DIGITS = 17

/** A random id in the form of EC2, such as `vpc-…` or `vol-…`. */
export const drawEc2Id = (random: Readonly<{ bytes: (count: number) => Uint8Array }>, prefix: string): string =>
  `${prefix}-${[...random.bytes(DIGITS)].map((byte) => (byte & 15).toString(16)).join('')}`
