/** The definition of a program's name, for every view. A client reports it, and hsmlab cannot verify it. */

const UNNAMED = 'unnamed program'
const NAME_LENGTH_MAX = 64

/** An interpreter is named after its script. p11-kit's client library sends no name, and the audit stores that as `pkcs11`. */
export const programName = ({
  program,
  script,
}: Readonly<{ program?: string; script?: string | undefined }> = {}): string =>
  script ?? (program === undefined || program === 'pkcs11' ? UNNAMED : program)

/** The application id that AWS's SDKs take from AWS_SDK_UA_APP_ID, or else the first product. Terraform begins with its vendor. */
export const awsProgramName = (userAgent = ''): string =>
  (/ app[/#](\S+)/.exec(userAgent) ?? /^(?:APN\/\S+ (?:HashiCorp\/\S+ )?)?([^/\s]+)/.exec(userAgent))?.[1]?.slice(
    0,
    NAME_LENGTH_MAX,
  ) ?? UNNAMED
