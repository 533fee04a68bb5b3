import { delimiter } from 'node:path'
import type { Environment } from '@hsmlab/adapter-node/local'
import type { Variable } from '@hsmlab/instance'

const OWN = /^HSMLAB_(?:DATA|URL|CA|API_URL|API_TOKEN|PKCS11_MODULE|ENDPOINT_CA)$/
const ALWAYS_SET = /^(?:AWS_(?:DEFAULT_)?REGION|P11_KIT_SERVER_ADDRESS)$/
const SWITCHED_OFF = /^AWS_(?:IGNORE_CONFIGURED_ENDPOINT_URLS|USE_\w+_ENDPOINT)$/

const isOfCa = (path: string): boolean => /[/\\]endpoint-ca[/\\]/.test(path)
const portOf = (url = ''): string => (URL.canParse(url) ? new URL(url).port : '')

/** The changes that undo `hsmlab env`. They follow from the environment alone, because the instance may have stopped. */
export const unsetVariables = (environment: Environment): ReadonlyArray<Variable> => {
  // With --services, only single services lead to hsmlab.
  const [port] = ['_CLOUDHSM_V2', '_KMS', ''].flatMap(
    (service) => portOf(environment[`AWS_ENDPOINT_URL${service}`]) || [],
  )
  const isOwn = (name: string, value: string): boolean => {
    if (name.startsWith('AWS_ENDPOINT_URL')) return portOf(value) === port
    if (/^AWS_(?:ACCESS_KEY_ID|SECRET_ACCESS_KEY)$/.test(name)) return environment['AWS_SECRET_ACCESS_KEY'] === 'hsmlab'
    if (name === 'AWS_CA_BUNDLE' || name === 'NODE_EXTRA_CA_CERTS') return isOfCa(value)
    return ALWAYS_SET.test(name) || (SWITCHED_OFF.test(name) && value === 'false')
  }
  const wasApplied = environment['AWS_IGNORE_CONFIGURED_ENDPOINT_URLS'] === 'false'
  return Object.entries(environment).flatMap(([name, value = '']) => {
    if (name === 'SSL_CERT_DIR' && isOfCa(value))
      return {
        name,
        value: value
          .split(delimiter)
          .filter((path) => !isOfCa(path))
          .join(delimiter),
      }
    return OWN.test(name) || (wasApplied && isOwn(name, value)) ? { name, value: '' } : []
  })
}
