import { findAboveIfAny } from '@hsmlab/adapter-node/local'

/** The jar with CloudHSM's provider for Java; `undefined` where no JDK has built it. */
export const jceProvider = (): string | undefined =>
  findAboveIfAny(import.meta.url, 'packages/jce-provider/dist/cloudhsm-jce.jar')

/** The version of AWS's Client SDK that the provider reports. */
export const JCE_VERSION = '5.18.1'
