import { addressText, type Environment, packageVersion, type RemoteProduct } from '@hsmlab/adapter-node/local'
import type { Problem } from './outcome.ts'

/** The product that `HSMLAB_URL` names, if it is set. It overrides `HSMLAB_DATA`, which images and `hsmlab env` set unasked. */
export const remoteProductOf = (environment: Environment): RemoteProduct | undefined => {
  const [url, token, ca] = ['HSMLAB_URL', 'HSMLAB_API_TOKEN', 'HSMLAB_CA'].map(
    (name) => environment[name]?.trim() || undefined,
  )
  return url === undefined ? undefined : { url, token, ca, version: packageVersion() }
}

/** Ends a command that needs a data folder while the user means a product on the network. */
export class FolderNeeded extends Error implements Problem {
  readonly code = 'FolderNeeded'

  constructor(remote: RemoteProduct) {
    super(
      `This command works on a data folder, and HSMLAB_URL names a product on the network (${addressText(remote)}). ` +
        "Run it on that product's host. For a folder here, give --data DIR, or unset HSMLAB_URL.",
    )
  }
}
