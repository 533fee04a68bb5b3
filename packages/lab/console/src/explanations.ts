import { type Fault, FAULTS } from '@hsmlab/operator-api'
import { STATUS } from './commands.ts'

/** One-line explanations of hsmlab's terms. States are spelled as AWS and the command line print them. */
const EXPLANATIONS = {
  cluster: {
    CREATE_IN_PROGRESS: 'AWS prepares the cluster. It can get its first HSM soon.',
    UNINITIALIZED: 'The cluster has no certificate of yours yet. InitializeCluster gives it one.',
    INITIALIZE_IN_PROGRESS: 'The HSM installs the certificate.',
    INITIALIZED: 'The first admin still has the default password. cluster activate changes it.',
    ACTIVE: 'Users can log in. The cluster may still have no HSM.',
    UPDATE_IN_PROGRESS: 'An HSM is being added or removed. A call on a removed HSM can fail, and must be repeated.',
    MODIFY_IN_PROGRESS: 'The HSMs change to another type, one after the other.',
    ROLLBACK_IN_PROGRESS: 'The HSMs go back to the type that they had.',
    DEGRADED: 'The controller cannot reach or use an HSM.',
    DELETE_IN_PROGRESS: 'The cluster is being deleted. Its backups stay.',
    DELETED: 'The cluster is gone. Its backups stay.',
  },
  hsm: {
    ACTIVE: 'The HSM runs, and the controller reaches it.',
    CREATE_IN_PROGRESS: 'It gets users and keys from a backup of another HSM.',
    DEGRADED: `The controller cannot reach the HSM, or the HSM cannot write or could not be created. ${STATUS} says which.`,
    DELETE_IN_PROGRESS: 'It is being removed from the cluster.',
    down: 'The HSM or its node has stopped. Its log stays. AWS reports it as DEGRADED.',
    running: 'The HSM runs, but the controller cannot reach it. So AWS reports it as DEGRADED.',
    paused: 'The node of the HSM is paused.',
    'no answer': 'The HSM answers no service. It is paused or cut off.',
    'cut off': 'The HSM runs, but its node cannot reach the other services.',
    impaired: 'At least one service gets no answer from the HSM.',
    waiting: 'The HSM has no known fault. It waits for NATS, or for the keys of its peers.',
    unknown: 'The HSM cannot be observed, and may still be running.',
  },
  figures: {
    hsm: 'Records: length of its own log. Lag: changes of its peers that it has not compared yet. Digest: equal digests, equal keys.',
    proxy: 'It also replicates new keys to all HSMs. On AWS this is the Client SDK inside your program.',
    services:
      'Each service shows its state, the time in that state, and its connection to NATS. A NATS server shows how many services reach it. Audit lag: records that the audit sink has not read yet.',
    quorum: 'A value of 1 asks for nobody else. A token is good for one operation.',
    inconsistent:
      'inconsistent: the HSMs do not say the same, or one lacks the user. CloudHSM synchronizes keys, but not users.',
    timeBar: 'Every view shows the cluster as it was at the moment of the handle.',
  },
  store: {
    CONNECTED: 'KMS is logged in to the cluster as kmsuser, and uses its keys there.',
    CONNECTING: 'KMS logs in to the cluster as kmsuser.',
    DISCONNECTING: 'KMS ends its login.',
    DISCONNECTED: 'KMS cannot use the keys in this store. connect-custom-key-store changes that.',
    FAILED: 'KMS could not log in. describe-custom-key-stores names the reason.',
  },
  kmsKey: {
    Enabled: 'The key can be used.',
    Disabled: 'Somebody has switched the key off. enable-key switches it on.',
    PendingDeletion: 'The key cannot be used, and will be deleted. cancel-key-deletion keeps it.',
    PendingImport: 'The key waits for its material.',
    Unavailable: 'The HSMs with the key cannot be reached.',
  },
  backup: {
    READY: 'A cluster can be restored from it.',
    CREATE_IN_PROGRESS: 'An HSM is writing it.',
    PENDING_DELETION: 'It will be deleted. restore-backup keeps it.',
  },
} as const

export type Subject = keyof typeof EXPLANATIONS

/** The explanation of a term, or `undefined` if it needs none. */
export const explanationOf = (subject: Subject, word: string): string | undefined =>
  (EXPLANATIONS[subject] as Readonly<Record<string, string>>)[word]

/** The fault's summary from `hsmlab chaos --help`. */
export const faultExplanation = ({ fault }: Fault): string => FAULTS[fault].summary
