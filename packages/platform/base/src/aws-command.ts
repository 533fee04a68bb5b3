/**
 * The value of AWS_ENDPOINT_URL in each shell. The AWS CLI treats an empty endpoint as none, and then calls AWS, so the command must fail
 * if the variable has no value. `:?` makes a POSIX shell refuse the command. PowerShell drops an unquoted variable that is unset, and the
 * AWS CLI then refuses the option without a value.
 */
const ENDPOINT = { shell: '"${AWS_ENDPOINT_URL:?}"', powershell: '$env:AWS_ENDPOINT_URL' } as const

/**
 * An AWS CLI command for a message. It sets the endpoint explicitly, so that a pasted line cannot reach AWS. `args` starts with the
 * service, and must already be quoted for the shell.
 */
export const awsCommand = (args: string, shell: keyof typeof ENDPOINT = 'shell'): string =>
  `aws ${args} --endpoint-url ${ENDPOINT[shell]}`
