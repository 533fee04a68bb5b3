import { MECHANISMS } from '@hsmlab/crypto'
import { read } from '../../support/repository.ts'
import { fact, type Facts } from './facts.ts'

/** Another test compares this page with the operations of a running instance. */
const awsFacts = (): Facts =>
  [...read('docs/appendix/aws-operations.md').matchAll(/^## (.*)\n\n.*\n\n([^#]+)/gm)].flatMap(
    ([, service = '', operations = '']) => (operations.match(/\w+/g) ?? []).map((name) => fact('aws', service, name)),
  )

const pkcs11Facts = (): Facts => [
  ...(read('packages/hsm/pkcs11-server/src/p11-kit/handlers.ts').match(/(?<=^ {2})C_[A-Za-z]+(?=:)/gm) ?? []).map(
    (name) => fact('pkcs11', name, 'served'),
  ),
  ...MECHANISMS.flatMap(({ name, type, functions }) =>
    [`= 0x${type.toString(16)}`, ...functions].map((claim) => fact('pkcs11', name, claim)),
  ),
]

/** The AWS operations, and the functions and mechanisms of PKCS#11. */
export const callFacts = (): Facts => [...awsFacts(), ...pkcs11Facts()]
