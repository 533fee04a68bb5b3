import { networkInterfaces } from 'node:os'

/** Whether an IP address is a loopback address, or belongs to a network interface of this machine. */
export const isOfThisMachine = (address: string): boolean =>
  address.startsWith('127.') ||
  Object.values(networkInterfaces()).some((own) => own?.some((one) => one.address === address))
