import { utf8Bytes } from '@hsmlab/base'
import { drawEc2Id } from '@hsmlab/domain/cluster'
import type { Ec2Call } from './ec2-call.ts'

/** FNV-1a with 128 bits. */
const [BASIS, PRIME] = [0x6c62272e07bb014262b821756295c58dn, (1n << 88n) + 0x13bn]

const digitsOf = (text: string, count: number): Uint8Array => {
  const hash = utf8Bytes(text).reduce((sum, byte) => BigInt.asUintN(128, (sum ^ BigInt(byte)) * PRIME), BASIS)
  return Uint8Array.from({ length: count }, (_, place) => Number(((hash ^ (hash >> 64n)) >> BigInt(4 * place)) & 15n))
}

/**
 * The id of a new resource. A ClientToken determines the id, so a repeated request finds the resource that its first attempt created
 * ("Ensuring idempotency in Amazon EC2 API requests").
 */
export const idFor = ({ random, accountRegion }: Ec2Call, prefix: string, token = ''): string => {
  const text = `${token} ${accountRegion.account} ${accountRegion.region} ${prefix}`
  return drawEc2Id(token === '' ? random : { bytes: (count) => digitsOf(text, count) }, prefix)
}
