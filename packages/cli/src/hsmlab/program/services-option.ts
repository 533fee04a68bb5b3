import { InvalidArgumentError, Option } from 'commander'
import { SERVICE_ENDPOINTS, type ServiceName } from '@hsmlab/instance'

const isService = (name: string): name is ServiceName => Object.hasOwn(SERVICE_ENDPOINTS, name)

const readServices = (text: string, before: ReadonlyArray<ServiceName> = []): ReadonlyArray<ServiceName> => {
  const names = text
    .toLowerCase()
    .split(/[\s,]+/)
    .filter((name) => name !== '')
  if (names.length > 0 && names.every(isService)) return [...new Set([...before, ...names])]
  throw new InvalidArgumentError(
    `Name services with commas between them: ${Object.keys(SERVICE_ENDPOINTS).join(', ')}.`,
  )
}

export const servicesOption = (): Option =>
  new Option(
    '--services <NAMES>',
    'set the endpoints of only these AWS services, such as kms,cloudhsmv2, so that another emulator can serve the rest',
  ).argParser(readServices)
