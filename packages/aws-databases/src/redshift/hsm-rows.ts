import * as E from 'fp-ts/lib/Either.js'
import { refuse, type Refused } from '../refusals.ts'
import type { Rows } from './rows.ts'

/** "Amazon Redshift database encryption", "Encryption using hardware security modules" */
const CLASSIC =
  'HSM client certificates and HSM configurations belong to CloudHSM Classic, which is closed to new customers. Redshift cannot use a cluster of CloudHSM by them, and DC2, RA3 and RG nodes do not support them. To keep the root key in your CloudHSM cluster, make a KMS key in a CloudHSM key store (aws kms create-custom-key-store) and pass it as KmsKeyId. alias/hsmlab is such a key.'

export const NO_HSM: Refused = refuse('UnsupportedOperation', CLASSIC)

const noCertificate = (name: string): Refused =>
  refuse('HsmClientCertificateNotFoundFault', `HSM client certificate ${name} not found. ${CLASSIC}`)
const noConfiguration = (name: string): Refused =>
  refuse('HsmConfigurationNotFoundFault', `HSM configuration ${name} not found. ${CLASSIC}`)

/** HSM certificates and configurations cannot be created. The list operations return empty lists, because inventory tools call them. */
export const HSM_ROWS: Rows<
  | 'CreateHsmClientCertificate'
  | 'CreateHsmConfiguration'
  | 'DeleteHsmClientCertificate'
  | 'DeleteHsmConfiguration'
  | 'DescribeHsmClientCertificates'
  | 'DescribeHsmConfigurations'
> = {
  CreateHsmClientCertificate: { run: () => NO_HSM },
  CreateHsmConfiguration: { hides: ['HsmPartitionPassword'], run: () => NO_HSM },
  DeleteHsmClientCertificate: { run: ({ HsmClientCertificateIdentifier: name }) => noCertificate(name) },
  DeleteHsmConfiguration: { run: ({ HsmConfigurationIdentifier: name }) => noConfiguration(name) },
  DescribeHsmClientCertificates: {
    run: ({ HsmClientCertificateIdentifier: name }) =>
      name === undefined ? E.right({ HsmClientCertificates: [] }) : noCertificate(name),
  },
  DescribeHsmConfigurations: {
    run: ({ HsmConfigurationIdentifier: name }) =>
      name === undefined ? E.right({ HsmConfigurations: [] }) : noConfiguration(name),
  },
}
