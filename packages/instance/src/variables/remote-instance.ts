import { type Environment, packageVersion, type RemoteInstance } from '@hsmlab/adapter-node/local'

/** The instance that `HSMLAB_URL` names, if it is set. It overrides `HSMLAB_DATA`, which images and `hsmlab env` set automatically. */
export const remoteInstanceOf = (environment: Environment): RemoteInstance | undefined => {
  const [url, token, ca] = ['HSMLAB_URL', 'HSMLAB_API_TOKEN', 'HSMLAB_CA'].map(
    (name) => environment[name]?.trim() || undefined,
  )
  return url === undefined ? undefined : { url, token, ca, version: packageVersion() }
}
