import type { CliCommand, CliGroup } from './command.ts'
import { clusterCommands } from './commands/cluster.ts'
import { clusterMtlsCommands } from './commands/cluster-mtls.ts'
import { cryptoCommands } from './commands/crypto.ts'
import { keyCommands } from './commands/key.ts'
import { quorumCommands } from './commands/quorum.ts'
import { replicateCommands } from './commands/replicate.ts'
import { sessionCommands } from './commands/session.ts'
import { userCommands } from './commands/user.ts'
import { userSigningKeyCommands } from './commands/user-signing-key.ts'

/** All commands of `cloudhsm-cli`. Parsing, help and completion use this table. */
export const CLI_COMMANDS: ReadonlyArray<CliCommand> = [
  ...clusterCommands,
  ...clusterMtlsCommands,
  ...cryptoCommands,
  ...keyCommands,
  ...quorumCommands,
  ...replicateCommands,
  ...sessionCommands,
  ...userCommands,
  ...userSigningKeyCommands,
]

export const CLI_GROUPS: ReadonlyArray<CliGroup> = [
  { path: ['cluster'], summary: 'Show and activate a cluster' },
  { path: ['cluster', 'mtls'], summary: 'Manage client certificates (mTLS)' },
  { path: ['crypto'], summary: 'Sign data and verify signatures' },
  { path: ['crypto', 'sign'], summary: 'Sign data' },
  { path: ['crypto', 'verify'], summary: 'Verify a signature' },
  { path: ['key'], summary: 'Manage keys' },
  { path: ['key', 'generate-asymmetric-pair'], summary: 'Generate a key pair' },
  { path: ['key', 'generate-symmetric'], summary: 'Generate a symmetric key' },
  { path: ['key', 'import'], summary: 'Import a key' },
  { path: ['key', 'unwrap'], summary: 'Unwrap a key into the cluster' },
  { path: ['key', 'wrap'], summary: 'Export a wrapped key' },
  { path: ['quorum'], summary: 'Manage quorum approval (M of N)' },
  { path: ['quorum', 'token-sign'], summary: 'Manage approval with signed tokens' },
  { path: ['user'], summary: 'Manage users' },
  { path: ['user', 'change-mfa'], summary: "Change a user's multi-factor authentication" },
  { path: ['user', 'change-quorum'], summary: "Change a user's key for quorum approval" },
  { path: ['user', 'change-quorum', 'token-sign'], summary: 'Manage approval with signed tokens' },
]
