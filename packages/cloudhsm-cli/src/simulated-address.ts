import { isOfThisMachine } from '@hsmlab/adapter-node/local'
import { isDefaultHsmAddress } from '@hsmlab/domain'

export const hostOf = (url: string): string => new URL(url).hostname.replaceAll(/^\[|\]$/g, '')

/**
 * Whether a server of the settings stands for a simulated HSM. Such an address is never dialled, because a real HSM may have it in the
 * user's network (docs/decisions/0039-each-program-is-admitted-on-its-own.md). `endpoint` is the URL of hsmlab's AWS endpoint.
 */
export const isSimulated = (
  { hostname, listener }: Readonly<{ hostname: string; listener?: boolean | undefined }>,
  endpoint: string | undefined,
): boolean =>
  isDefaultHsmAddress(hostname) &&
  listener !== true &&
  !isOfThisMachine(hostname) &&
  !(endpoint !== undefined && URL.canParse(endpoint) && hostOf(endpoint) === hostname)

export const simulatedRefusal = (tool: string): string =>
  `this is the address of a simulated HSM, which is never dialled. Set HSMLAB_DATA, or name the address of hsmlab up --listen with: configure-${tool} -a ADDRESS. If hsmlab does listen there, add --listener`
