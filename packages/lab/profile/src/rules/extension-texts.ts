import type { Extension } from '@hsmlab/ports'
import { LENIENCY_TEXTS } from './leniency-texts.ts'

/** What the program did, and what it must do on AWS. docs/appendix/differences.md has the sources. */
export const EXTENSION_TEXTS: Readonly<Record<Extension, readonly [evidence: string, advice: string]>> = {
  'copy-object': [
    'C_CopyObject succeeded because of the switch --copy-object.',
    "CloudHSM does not have C_CopyObject. Create the key with its final attributes. In Java, use CloudHSM's JCE provider instead of the key store of SunPKCS11.",
  ],
  'change-key': [
    'C_SetAttributeValue changed a key because of the switch --copy-object.',
    "CloudHSM's C_SetAttributeValue changes only certificates. Create the key with its final attributes, or change it with CloudHSM CLI.",
  ],
  'unlisted-slot': LENIENCY_TEXTS['slot-number'],
  'cluster-by-ca': LENIENCY_TEXTS['client-address'],
  'oaep-label': [
    'RSA-OAEP was used with a label.',
    'One user found in 2019 that CloudHSM takes no label. Leave it out, or try it on a real cluster.',
  ],
  'hsm1-cluster': [
    'A cluster of type hsm1.medium was created because of the option --allow-hsm1.',
    'AWS no longer creates such clusters. Use hsm2m.medium.',
  ],
  'hsm-quota': [
    'CreateHsm exceeded the default quota of 6 HSMs in a Region because of the option --hsm-quota.',
    'AWS refuses that call, unless it has raised the quota of your account. Request a higher quota first.',
  ],
}
