/** Services whose AWS managed keys a new account lists ("AWS managed keys"). */
const LISTED = ['ebs', 'rds', 'redshift', 's3']
/** Other services that have an AWS managed key. */
const FURTHER = ['acm', 'backup', 'dynamodb', 'elasticfilesystem', 'es', 'glue', 'kinesis', 'lambda', 'secretsmanager']
const MORE = ['sns', 'sqs', 'ssm', 'workspaces', 'xray']

const aliasOf = (service: string): string => `alias/aws/${service}`
export const AWS_ALIASES: ReadonlyArray<string> = LISTED.map(aliasOf)
const KNOWN: ReadonlySet<string> = new Set([...LISTED, ...FURTHER, ...MORE].map(aliasOf))

export const isManagedAlias = (name: string): boolean => KNOWN.has(name)
