import * as E from 'fp-ts/lib/Either.js'
import { type Ask, type Call, type Refusal, refuse } from '@hsmlab/aws-front'
import { creationAsks } from '@hsmlab/aws-kit'
import { arnOf } from '@hsmlab/policy'
import type { Rows } from './rows.ts'

/** "Amazon Redshift database encryption", "Encryption using hardware security modules" */
const CLASSIC =
  'HSM client certificates and HSM configurations belong to CloudHSM Classic, which is closed to new customers. Redshift cannot use a cluster of CloudHSM by them, and DC2, RA3 and RG nodes do not support them. To keep the root key in your CloudHSM cluster, create a KMS key in a CloudHSM key store (see CreateCustomKeyStore) and pass it as KmsKeyId. alias/hsmlab is such a key.'

export const NO_HSM: Refusal = refuse('UnsupportedOperation', CLASSIC)

const noCertificate = (name: string): Refusal =>
  refuse('HsmClientCertificateNotFoundFault', `HSM client certificate ${name} not found. ${CLASSIC}`)
const noConfiguration = (name: string): Refusal =>
  refuse('HsmConfigurationNotFoundFault', `HSM configuration ${name} not found. ${CLASSIC}`)

const askAbout = (operation: string, { caller }: Call, resource: string): Ask => ({
  action: `redshift:${operation}`,
  resource: arnOf('redshift', caller.accountRegion, resource.toLowerCase()),
})

/** HSM certificates and configurations cannot be created. The list operations return empty lists, because inventory tools call them. */
export const HSM_ROWS: Rows<
  | 'CreateHsmClientCertificate'
  | 'CreateHsmConfiguration'
  | 'DeleteHsmClientCertificate'
  | 'DeleteHsmConfiguration'
  | 'DescribeHsmClientCertificates'
  | 'DescribeHsmConfigurations'
> = {
  CreateHsmClientCertificate: {
    asks: ({ HsmClientCertificateIdentifier: name, Tags }, call) =>
      creationAsks(
        askAbout('CreateHsmClientCertificate', call, `hsmclientcertificate:${name}`),
        'redshift:CreateTags',
        Tags,
      ),
    run: () => NO_HSM,
  },
  CreateHsmConfiguration: {
    asks: ({ HsmConfigurationIdentifier: name, Tags }, call) =>
      creationAsks(askAbout('CreateHsmConfiguration', call, `hsmconfiguration:${name}`), 'redshift:CreateTags', Tags),
    hides: ['HsmPartitionPassword'],
    run: () => NO_HSM,
  },
  DeleteHsmClientCertificate: {
    asks: ({ HsmClientCertificateIdentifier: name }, call) => [
      askAbout('DeleteHsmClientCertificate', call, `hsmclientcertificate:${name}`),
    ],
    run: ({ HsmClientCertificateIdentifier: name }) => noCertificate(name),
  },
  DeleteHsmConfiguration: {
    asks: ({ HsmConfigurationIdentifier: name }, call) => [
      askAbout('DeleteHsmConfiguration', call, `hsmconfiguration:${name}`),
    ],
    run: ({ HsmConfigurationIdentifier: name }) => noConfiguration(name),
  },
  DescribeHsmClientCertificates: {
    run: ({ HsmClientCertificateIdentifier: name }) =>
      name === undefined ? E.right({ HsmClientCertificates: [] }) : noCertificate(name),
  },
  DescribeHsmConfigurations: {
    run: ({ HsmConfigurationIdentifier: name }) =>
      name === undefined ? E.right({ HsmConfigurations: [] }) : noConfiguration(name),
  },
}
