import { addressText, type RemoteInstance } from '@hsmlab/adapter-node/local'
import type { Problem } from '@hsmlab/operator-api'

/** Thrown when a command needs a local data folder, but the user selected a remote instance. */
export class FolderNeeded extends Error implements Problem {
  readonly code = 'FolderNeeded'

  constructor(remote: RemoteInstance) {
    super(
      `This command works on a data folder, and HSMLAB_URL names an instance on the network (${addressText(remote)}). ` +
        "Run it on that instance's host (under Compose: docker compose exec operator hsmlab …). For a folder here, give --data DIR, or unset HSMLAB_URL.",
    )
  }
}
