import type { ClientTool } from '@hsmlab/ports'

/** The options that only some configure tools have. */
const TOOLS_OF: Readonly<Record<string, ReadonlyArray<ClientTool>>> = {
  '--enable-ecdh-without-kdf': ['pkcs11', 'jce'],
  '--aes-key-wrap-mapping': ['pkcs11'],
  '--enable-certificate-storage': ['pkcs11'],
  '--enable-copy-object': ['pkcs11'],
}

/** The rules that refuse a call do not know its client SDK. This puts that client's configure tool into their hint. */
export const ownFix = (fix: string, tool: ClientTool, isInCode = false): string =>
  fix.replaceAll(/configure-(?:cli|pkcs11) (--[\w-]+)/g, (command, option: string) => {
    if (isInCode && option === '--disable-key-availability-check')
      return 'withOptions(OptionalParameters.KEY_AVAILABILITY_CHECK, false)'
    return TOOLS_OF[option]?.includes(tool) === false ? command : `configure-${tool} ${option}`
  })
